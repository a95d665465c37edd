import { z } from 'zod';
import { shown } from '../../../explain';
import { UserError } from '../../../user-error';
import { checkArgument } from '../../arguments';
import { SUPERUSERS } from './accounts';

const databases = ['postgresql', 'mysql', 'mongodb', 'redis'] as const;
export type Database = (typeof databases)[number];

/** Templates of one statement each. Vault fills in `{{name}}`, `{{password}}` and `{{expiration}}`. */
export interface StatementTemplates {
  /** Statements that create the user. Vault fills in `{{name}}`, `{{password}}` and `{{expiration}}`. */
  readonly creation: readonly string[];
  /** Statements that delete the user. For PostgreSQL, take those of `postgres.memberOf`, which keep its data. For Redis, write `[]`. */
  readonly revocation: readonly string[];
  /** Statements that move the expiry of the user to the new end of the lease. PostgreSQL needs them. @default - none */
  readonly renewal?: readonly string[];
}

interface Rule {
  readonly wrong: RegExp;
  /** Reason for the refusal. Follows the refused text in the message. */
  readonly because: string;
}

const QUOTES: readonly Rule[] = [
  {
    wrong: /(?<!['"`]){{name}}|{{name}}(?!['"`])/,
    because: 'has no quotes, and names contain dashes. Put it in quotes.',
  },
  { wrong: /(?<!'){{password}}|{{password}}(?!')/, because: "is not a string. Write it as '{{password}}'." },
  {
    wrong: /{{(?!(?:name|password|expiration)}}).*?}}/,
    because: 'is unknown to Vault. Use {{name}}, {{password}} and {{expiration}}.',
  },
];

const SUPERUSER: Rule = {
  wrong: new RegExp(`(?<![\\w-])(?<!\\b(?:DATABASE|SCHEMA)\\s+["']?)(?:${SUPERUSERS})(?![\\w-])`, 'i'),
  because: 'is an administrator of the server. Use a role with rights in one database.',
};
const ADMINISTRATOR: Rule = {
  wrong: /\b(?:IN\s+ROLE|GRANT|SET\s+role(?:\s*=|\s+TO)?)\s+["']?(?:root|admin(?:istrator)?|superuser|dba)\b["']?/i,
  because: SUPERUSER.because,
};
const PASSES_ON: Rule = {
  wrong: /\bWITH\s+(?:GRANT|ADMIN)\s+(?:OPTION|TRUE)\b|\bGRANT\b[^;]*\bTO\s+PUBLIC\b/i,
  because: 'gives rights to others, who keep them when the user is deleted. Leave it out.',
};

const RULES: Readonly<Record<Database, readonly Rule[]>> = {
  postgresql: [
    ...QUOTES,
    SUPERUSER,
    ADMINISTRATOR,
    PASSES_ON,
    {
      wrong: /\b(?:SUPERUSER|BYPASSRLS|REPLICATION|CREATEROLE|CREATEDB)\b/i,
      because: 'gives rights in the whole server. Leave it out.',
    },
    {
      // Predefined roles, but for those that only monitor. Functions and catalogs have the same prefix.
      wrong:
        /(?<!\b(?:FROM|JOIN)\s+)\bpg_(?!(?:monitor|read_all_settings|read_all_stats|stat_scan_tables|catalog)\b)\w+\b(?!\s*\()/i,
      because: 'gives rights in the whole server. Use a role with rights in one database.',
    },
    {
      wrong: /\bSCHEMA\s+"?(?:pg_\w+|information_schema)/i,
      because: 'belongs to the server, and contains the password hashes of all users. Use a schema of your own.',
    },
  ],
  mysql: [
    ...QUOTES,
    SUPERUSER,
    ADMINISTRATOR,
    PASSES_ON,
    {
      wrong: /\bON\s+(?:\*\.\*|[^\s.]*%[^\s.]*\.)|\bPROXY\s+ON\b/i,
      because: 'covers more than one database. Name one.',
    },
    {
      wrong: /\bON\s+`?(?:mysql|sys|performance_schema|information_schema)`?\./i,
      because: 'belongs to the server, and contains the password hashes of all users. Use a database of your own.',
    },
  ],
  mongodb: [
    {
      wrong:
        /(?<!"db"\s*:\s*)"(?:root|__system|__queryableBackup|\w+AnyDatabase|userAdmin|dbOwner|cluster(?:Admin|Manager)|hostManager|backup|restore|atlasAdmin)"/,
      because: 'is an administrator. Use read or readWrite on one database.',
    },
    {
      wrong:
        /"role"\s*:\s*"\w+"\s*,\s*"db"\s*:\s*"(?:admin|config|local)"|"db"\s*:\s*"(?:admin|config|local)"\s*,\s*"role"\s*:/,
      because: 'covers a database of the server, which contains its users. Use a database of your own.',
    },
  ],
  redis: [
    {
      wrong:
        /"(?:(?:%\w+)?~\*|allkeys|\+@all|allcommands|\+@(?:admin|dangerous)|\+(?:acl|config|module|debug|replicaof|slaveof)\b[^"]*|nopass)"/i,
      because: 'gives rights in the whole server. Name a prefix of keys, and harmless commands.',
    },
  ],
};

/** Texts that the statements of each kind must contain. */
const NEEDED: Readonly<Record<Database, Partial<Record<keyof StatementTemplates, readonly string[]>>>> = {
  postgresql: {
    creation: ['{{name}}', '{{password}}', "VALID UNTIL '{{expiration}}'"],
    revocation: ['{{name}}', 'DROP ROLE'],
    renewal: ['{{name}}', "VALID UNTIL '{{expiration}}'"],
  },
  mysql: { creation: ['{{name}}', '{{password}}', 'REQUIRE SSL'], revocation: ['{{name}}', 'DROP USER'] },
  mongodb: { creation: ['"roles"'], revocation: ['"db"'] },
  // The plugin deletes the user, and accepts no statement for it.
  redis: { creation: ['~', '+'] },
};

const aDatabase = z.enum(databases);
const aTemplate = z.strictObject({
  creation: z.array(z.string()),
  revocation: z.array(z.string()),
  renewal: z.array(z.string()).exactOptional(),
});

/**
 * Statements that create, renew and delete one user. {@link postgres}, {@link mysql}, {@link mongodb} and {@link redis} write them.
 *
 * @example
 * const { creation, renewal, revocation } = postgres.memberOf('shop_rw');
 * const timeout = `ALTER ROLE "{{name}}" SET statement_timeout = '30s';`;
 * const statements = new Statements('postgresql', { creation: [...creation, timeout], renewal, revocation });
 * connection.role('checkout', { statements, ttl: Duration.hours(1) });
 */
export class Statements<D extends Database> {
  readonly creation: readonly string[];
  readonly revocation: readonly string[];
  readonly renewal: readonly string[];

  /**
   * @param database `postgresql`, `mysql`, `mongodb` or `redis`.
   * @throws if a user could get rights in the whole server, or could remain when its lease ends.
   */
  constructor(
    readonly database: D,
    templates: StatementTemplates,
  ) {
    checkArgument('Statements', 'database', aDatabase, database);
    const place = `Statements for ${database}`;
    checkArgument(place, 'templates', aTemplate, templates);
    this.creation = templates.creation;
    this.revocation = templates.revocation;
    this.renewal = templates.renewal ?? [];
    for (const part of ['creation', 'revocation', 'renewal'] as const) {
      const statements = this[part];
      const lacking = NEEDED[database][part]?.find((piece) => !statements.join('\n').includes(piece));
      if (lacking) throw new UserError(`${place}: ${part}: ${lacking} is missing. Add a statement with it.`);
      for (const { wrong, because } of RULES[database]) {
        const found = statements.map((statement) => wrong.exec(statement)?.[0]).find(Boolean);
        if (found) throw new UserError(`${place}: ${part}: ${shown(found)} ${because}`);
      }
    }
  }
}
