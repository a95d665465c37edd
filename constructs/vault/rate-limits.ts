import { GenericEndpoint } from '@cdktf/provider-vault/lib/generic-endpoint';
import { QuotaRateLimit } from '@cdktf/provider-vault/lib/quota-rate-limit';
import { Token } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import { text } from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';

export interface RateLimitsProps {
  /** Requests of one client on all paths together, except `logins`: 1 to 1000000. @default 500 */
  readonly requestsPerSecond?: number;
  /**
   * Paths that clients use without a token, for example `auth/kubernetes/login`. A `*` at the end covers all paths below.
   * Vault needs their auth methods first: give those of the same stack to `node.addDependency`.
   */
  readonly logins: readonly string[];
  /** Requests of one client, on each of the `logins`. A client that sends more is blocked for a minute. @default 600 */
  readonly loginsPerMinute?: number;
}

const rate = z.number().min(1).max(1_000_000).exactOptional();

const schema = z.strictObject({
  requestsPerSecond: rate,
  logins: z
    .array(
      text(
        /^auth(\/[\w-][\w.-]*){2,}(\/\*)?$/,
        'the path of a login. Write it with the mount of its auth method, for example auth/kubernetes/login.',
      ).refine((path) => Token.isUnresolved(path) || /^(?!.*\.\.)\w(.*\w)?$/.test(quotaName(path)), {
        error: ({ input }) =>
          `'${input}' gives the quota a name that Vault refuses. Use a path without two dots in a row, and without . or - at its ends.`,
      }),
    )
    .refine(
      (paths) => new Set(paths.map(quotaName)).size === paths.length,
      'Two of the paths are the same. Remove one.',
    ),
  loginsPerMinute: rate,
} satisfies PropSchemas<RateLimitsProps>);

/**
 * Paths without a limit: Vault's own list. A configuration without it replaces it by an empty one. Health checks would then get the status
 * 429, which also means "standby", and the holders of recovery shares could not generate a root token.
 *
 * @see https://github.com/hashicorp/vault/blob/v1.21.1/vault/quotas/quotas.go#L125
 */
const EXEMPT = [
  'sys/generate-recovery-token/attempt',
  'sys/generate-recovery-token/update',
  'sys/generate-root/attempt',
  'sys/generate-root/update',
  'sys/health',
  'sys/seal-status',
  'sys/unseal',
];

/**
 * Limits on the requests of each client, which is one IP address. They protect the other clients from a faulty one, and passwords from
 * guessing. Above a limit Vault answers with the status 429 and writes an audit entry. Each node has its own limits.
 *
 * @see https://developer.hashicorp.com/vault/docs/concepts/resource-quotas
 * @example
 * new RateLimits(scope, 'limits', { logins: ['auth/kubernetes/login'] });
 */
export class RateLimits extends Construct {
  constructor(scope: Construct, id: string, props: RateLimitsProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { requestsPerSecond = 500, loginsPerMinute = 600 } = props;
    new QuotaRateLimit(this, 'global', { name: 'global', rate: requestsPerSecond });
    for (const path of props.logins) {
      const name = quotaName(path);
      new QuotaRateLimit(this, name, { name, path, rate: loginsPerMinute, interval: 60, blockInterval: 60 });
    }
    new GenericEndpoint(this, 'Config', {
      path: 'sys/quotas/config',
      dataJson: JSON.stringify({
        enable_rate_limit_audit_logging: true,
        enable_rate_limit_response_headers: true,
        rate_limit_exempt_paths: EXEMPT,
      }),
      ignoreAbsentFields: true,
      disableDelete: true,
    });
  }
}

function quotaName(login: string): string {
  return login.replace(/^auth\/|\/\*$/g, '').replaceAll('/', '-');
}
