import { shown } from '../../../constructs/explain';
import { UserError } from '../../../constructs/user-error';
import { Acl, type Request } from '../../../constructs/vault/acl/acl';
import {
  type DecidingTemplate,
  decidingTemplates,
  identityFor,
} from '../../../constructs/vault/acl/deciding-templates';
import { type Explanation, explain } from '../../../constructs/vault/acl/explain';
import type { Operation } from '../../../constructs/vault/acl/operations';
import type { Identity } from '../../../constructs/vault/acl/templates';
import type { Caller } from '../../context';
import { printable } from '../../text';
import { readPolicy, withDistinctNames } from './policy-file';
import { checkIdentity, checkJson, checkPath, withPlace } from './request';

export interface CanOptions {
  readonly policy: readonly string[];
  readonly path: string;
  readonly op: Operation;
  readonly data?: string;
  readonly wrapTtl?: string;
  readonly identity?: readonly string[];
}

export interface CanResult {
  /** Whether the request is allowed whatever values the client has for templates. */
  readonly allowed: boolean;
  readonly request: Request;
  readonly explanation: Explanation;
  /** Templates whose values would change the decision. */
  readonly templates: readonly DecidingTemplate[];
}

/** Decides a request by policy files, as Vault would. */
export function can({ io }: Pick<Caller, 'io'>, options: CanOptions): CanResult {
  const request = requestOf(options);
  const identity = identityFor(request.path, identityOf(options.identity ?? []));
  const policies = withDistinctNames([...new Set(options.policy)].map((file) => readPolicy(io, file)));
  for (const { file, ignored } of policies)
    for (const { line, message } of ignored) io.info(printable(`Warning: ${file}, line ${line}: ${message}`));

  const explanation = explain(new Acl(policies, { identity }), request);
  const templates = decidingTemplates(policies, request, identity, (acl) => explain(acl, request).allowed);
  return { allowed: explanation.allowed && templates.length === 0, request, explanation, templates };
}

function requestOf({ path, op, data, wrapTtl }: CanOptions): Request {
  checkPath('--path', path);
  if (data) withPlace('--data: ', () => checkJson(data));
  return {
    // Vault's HTTP API adds this slash to every list before it checks the policies.
    path: op === 'list' && !path.endsWith('/') ? `${path}/` : path,
    op,
    ...(data && { data: JSON.parse(data) }),
    ...(wrapTtl && { wrapTtlSeconds: Number(wrapTtl) }),
  };
}

function identityOf(pairs: readonly string[]): Identity {
  const values = new Map<string, string>();
  for (const pair of pairs) {
    const [, name, value = ''] = /^([^=]+)=(.*)$/s.exec(pair) ?? [];
    if (name === undefined)
      throw new UserError(
        `--identity: ${shown(pair)} has no value. Write it as identity.entity.metadata.team=billing.`,
      );
    if (values.has(name)) throw new UserError(`--identity: ${shown(name)} is given twice. Give it once.`);
    values.set(name, value);
  }
  const identity = Object.fromEntries(values);
  checkIdentity('--identity', identity);
  return identity;
}
