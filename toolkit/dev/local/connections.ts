import type { LocalDatabase } from '../../../constructs/vault/internal/kinds/local';
import { References } from '../../../synth/references';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { type Block, blocks, texts } from '../../../synth/terraform-json';

/** What a connection of Vault expects of its server. All names are safe in SQL, in a URL and in a template. */
export interface Connection extends Omit<LocalDatabase, 'port'> {
  readonly id: string;
  /** Changes when Terraform sends a first password again. */
  readonly passwordVersion: unknown;
  /** Users whose passwords Vault rotates. */
  readonly users: readonly string[];
  /** Roles of PostgreSQL that the statements name. */
  readonly groups: readonly string[];
}

const isPlain = (name: unknown): name is string => typeof name === 'string' && /^\w[\w.@-]*$/.test(name);
const groupInStatement = /(?:IN ROLE|OWNED BY \S+ TO) "?([\w-]+)|GRANT "?([\w-]+)"? TO/gi;

/** Returns the connections to PostgreSQL and Redis. */
export function connectionsOf(stack: SynthesizedStack): readonly Connection[] {
  const references = new References(stack);
  return stack.resources('vault_database_secret_backend_connection').flatMap((resource) => {
    const kind = resource.config['redis'] ? 'redis' : 'postgresql';
    const [settings] = blocks(resource.config[kind]);
    const id = stack.identityOf(resource)?.id;
    if (!settings || !id) return [];
    const roles = (type: string): readonly Block[] =>
      stack
        .resources(type)
        .map(({ config }) => config)
        .filter(({ backend, db_name }) => `${references.text(backend)}/config/${references.text(db_name)}` === id);
    const statements = roles('vault_database_secret_backend_role')
      .flatMap((role) => [...texts(role['creation_statements']), ...texts(role['revocation_statements'])])
      .join('\n');
    const groups = [...statements.matchAll(groupInStatement)].map(([, first, second]) => (first ?? second)!);
    const { username, connection_url: url, password_wo_version: passwordVersion } = settings;
    return {
      id,
      kind,
      database: /\/(\w[\w-]*)(\?|$)/.exec(String(url))?.[1] ?? (kind === 'redis' ? '0' : 'postgres'),
      // The administrators of the local servers have these names.
      username: isPlain(username) && !/^(postgres|owner)$/.test(username) ? username : 'vault',
      passwordVersion,
      users: roles('vault_database_secret_backend_static_role')
        .map((role) => role['username'])
        .filter(isPlain),
      groups: [...new Set(groups)].filter(
        (name) => !/^(pg_.*|postgres|public|(current|session)_(user|role))$/i.test(name),
      ),
    };
  });
}
