import type { EngineKind } from '../kind';
import { type Localize, localPasswords, only } from '../local';
import { readsFolders, write, writesFolders } from '../paths';
import type { Arguments, ClaimedName, FixedArguments } from '../resource';
import { engineRole, staticRole } from '../roles';
import { addSecond, applyAsBreakGlass } from '../steps';

/** Dynamic and static roles share their names. */
const roleName: ClaimedName = {
  names: [],
  name: ({ id }) => id?.replace(/^(.+)\/(?:static-)?roles\/([^/]+)$/, "The role '$2' of '$1'"),
  steps: [
    'Restore the old role, and add the new one with another name. Apply.',
    'Move the clients to the new role, and remove the old one.',
  ],
};

function userWithPassword(database: string): FixedArguments {
  const version = `${database}.password_wo_version`;
  return {
    names: [`${database}.username`, version],
    allows: ({ facts: [before, now] }) => before[version] !== now[version],
    why: 'Vault would log in with the password of the old user.',
    steps: [
      "Increase the version of the connection's bootstrapPassword, and give the apply the password of the new user.",
    ],
  };
}

/** Vault rotates the password of a connection, so no part of the real address may remain. */
const localConnection: Localize = (config, { id, databases }) => {
  const server = databases.get(id);
  if (!server) return { reason: 'has no local server: dev starts only PostgreSQL and Redis, if they are installed' };
  const { kind, port, database, username } = server;
  const [given = {}] = [config[kind]].flat() as Arguments[];
  const settings = {
    postgresql: {
      password_wo_version: 1,
      ...only(given, 'password_wo_version', 'password_authentication', 'username_template', 'max_open_connections'),
      connection_url: `postgresql://{{username}}:{{password}}@127.0.0.1:${port}/${database}?sslmode=disable`,
      password_wo: `\${var.${localPasswords.writeOnly}}`,
    },
    redis: { host: '127.0.0.1', port, password: `\${var.${localPasswords.stored}}` },
  };
  return { config: { ...only(config, 'backend', 'name', 'allowed_roles'), [kind]: { ...settings[kind], username } } };
};

const localRole: Localize = (config, { text, has }) =>
  has(`${text('backend')}/config/${text('db_name')}`) ? { config } : { reason: 'needs a connection that is left out' };

export const database: EngineKind = {
  type: 'database',
  isLocal: true,
  isLocalPath: (path, has) => path.startsWith('rotate-root/') && has(path.replace('rotate-root/', 'config/')),
  mountedBy: {
    vault_database_secrets_mount: {},
  },
  resources: {
    vault_database_secret_backend_connection: {
      path: 'config',
      name: 'name',
      noun: 'connection',
      // Only Vault has its rotated password.
      protection: 'approval',
      fixed: [
        ...['postgresql', 'mysql', 'mongodb'].map(userWithPassword),
        {
          names: ['redis.username'],
          why: 'Vault would log in with the password of the old user.',
          steps: addSecond('connection'),
        },
        {
          names: ['postgresql.tls_ca', 'mysql.tls_ca'],
          allows: ({ now }) => now !== null,
          why: 'The provider cannot remove it, so Vault would still trust only that authority.',
          steps: (id) => [`As break-glass, remove it from the connection: vault write ${id} tls_ca=""`],
        },
      ],
      removal: (id) => [
        `As break-glass, revoke the leases of each of its roles: vault lease revoke -sync -prefix ${id.slice(0, id.lastIndexOf('/config/'))}/creds/<role>`,
        "Only Vault has the password of the connection's user. Drop that user in the database. If a new connection takes it, give it a new password instead.",
        applyAsBreakGlass,
      ],
      leavesBehind: "Vault's own users in the databases. Nobody has their passwords, so drop them",
      local: localConnection,
    },
    vault_database_secret_backend_role: { ...engineRole, claims: roleName, local: localRole },
    vault_database_secret_backend_static_role: {
      ...staticRole,
      claims: roleName,
      leavesBehind: 'the database users of static roles, with their last passwords',
      local: localRole,
    },
  },
  escalations: {
    "send the password of Vault's database user to another server": write('config/+'),
    "run any statement as Vault's database user": write('roles/+', 'static-roles/+'),
  },
  rules: {
    read: readsFolders('config', 'roles', 'static-roles'),
    write: { 'config/+': ['create', 'update'], 'rotate-root/+': ['update'], ...writesFolders('roles', 'static-roles') },
    // After a restore, Vault has old passwords of static roles.
    repair: { 'config/+': ['delete'], 'rotate-role/+': ['update'] },
  },
  imported: {
    items: 'roles',
    others: {
      config: 'Only Vault has the password of a connection.',
      'static-roles': 'The import of a static role is not supported.',
    },
  },
};
