import { AuditRequestHeader } from '@cdktf/provider-vault/lib/audit-request-header';
import { Construct } from 'constructs';
import { z } from 'zod';
import { text } from '../formats';
import { checkProps, newId } from '../props';
import { listOf } from './formats';

const schema = z.strictObject({
  names: listOf(
    text(/^[a-z][a-z0-9-]*$/, 'the name of a header as Vault stores it. Use a-z, 0-9 and -.').refine(
      (name) => !/authorization|cookie|token|secret|key/.test(name),
      { error: ({ input }) => `'${input}' may contain a secret, which the audit log would show. Remove it.` },
    ),
  ),
});

/**
 * Adds request headers to the audit log in plain text, so that you can find a request in the log of its client. Vault logs `user-agent` and
 * `x-correlation-id` anyway.
 *
 * @see https://developer.hashicorp.com/vault/api-docs/system/config-auditing
 * @example
 * new AuditRequestHeaders(scope, 'headers', ['x-request-id']);
 */
export class AuditRequestHeaders extends Construct {
  /** @param names Names of the headers, in lower case. A name that suggests a secret, such as `authorization`, is refused. */
  constructor(scope: Construct, id: string, names: readonly string[]) {
    super(scope, newId(scope, id));
    checkProps(this, schema, { names });
    for (const name of names) new AuditRequestHeader(this, name, { name, hmac: false });
  }
}
