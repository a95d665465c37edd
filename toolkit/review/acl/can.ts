import { colour } from '../../../cli/terminal/colour';
import { shown } from '../../../constructs/explain';
import { UserError } from '../../../constructs/user-error';
import { Acl, type MergedRule, type Request } from '../../../constructs/vault/acl/acl';
import {
  type DecidingTemplate,
  decidingTemplates,
  identityFor,
} from '../../../constructs/vault/acl/deciding-templates';
import { type Explanation, explain } from '../../../constructs/vault/acl/explain';
import type { Operation } from '../../../constructs/vault/acl/operations';
import type { Identity } from '../../../constructs/vault/acl/templates';
import { paragraph, printable } from '../../text';
import { readPolicy, withDistinctNames } from './policy-file';
import { checkIdentity, checkJson, checkPath, withPlace } from './request';

interface CanOptions {
  readonly policy: readonly string[];
  readonly path: string;
  readonly op: Operation;
  readonly data?: string;
  readonly wrapTtl?: string;
  readonly identity?: readonly string[];
  readonly json?: boolean;
}

/** Exits with 0 only if the request is allowed whatever values the client has for templates. */
export function can(options: CanOptions): void {
  const request = requestOf(options);
  const identity = identityFor(request.path, identityOf(options.identity ?? []));
  const policies = withDistinctNames([...new Set(options.policy)].map((file) => readPolicy(file)));
  for (const { file, ignored } of policies)
    for (const { line, message } of ignored) console.error(printable(`Warning: ${file}, line ${line}: ${message}`));

  const explanation = explain(new Acl(policies, { identity }), request);
  const templates = decidingTemplates(policies, request, identity, (acl) => explain(acl, request).allowed);
  if (!explanation.allowed || templates.length > 0) process.exitCode = 1;
  console.log(options.json ? asJson(explanation, templates) : asText(request, explanation, templates));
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

function asJson(explanation: Explanation, templates: readonly DecidingTemplate[]): string {
  const { allowed, because, decision, needsSudo, passedOver } = explanation;
  const ruleOf = ({ rule, sources }: MergedRule) => ({ ...rule, sources });
  const report = {
    allowed: allowed && templates.length === 0,
    because:
      templates.length > 0 ? `the result depends on the client's identity. For other clients, ${because}` : because,
    ...{ sudo: decision.sudo, needsSudo },
    ...(decision.by && { rule: ruleOf(decision.by) }),
    passedOver: passedOver.map(({ rule, because: reason }) => ({ ...ruleOf(rule), because: reason })),
    ...(templates.length > 0 && { dependsOn: templates }),
  };
  return JSON.stringify(report, null, 2);
}

function asText({ op, path }: Request, explanation: Explanation, templates: readonly DecidingTemplate[]): string {
  const { allowed, because, decision, needsSudo, passedOver } = explanation;
  const { by, sudo } = decision;
  const depends = templates.length > 0;
  const reasons = templates.map(({ policy, rule, identity, allowed: allows }) => {
    const values = Object.entries(identity).map(([name, value]) => `${name} is '${value}'`);
    const place = `"${rule.path}" (${policy} line ${rule.line})`;
    return `${place} ${allows ? 'allows' : 'denies'} the request if ${values.join(' and ')}.`;
  });
  const others = depends ? `For other clients it is ${allowed ? 'allowed' : 'denied'}: ` : '';
  reasons.push(`${others}${by ? `${placeOf(by)} decides: ` : ''}${because}.`);
  if (needsSudo && by) reasons.push(`This path also needs sudo, which the rule ${sudo ? 'grants' : 'does not grant'}.`);
  for (const { rule, because: reason } of passedOver) {
    const capabilities = rule.rule.capabilities.join(', ');
    reasons.push(`${placeOf(rule)} [${capabilities}] matches too, but does not apply: ${reason}.`);
  }
  if (depends) reasons.push('To decide for one client, add --identity <template>=<value>.');
  const certain = allowed ? colour.green('allowed') : colour.red('denied');
  const verdict = depends ? colour.yellow("depends on the client's identity") : certain;
  return [`${op} ${printable(path)}: ${verdict}`, ...reasons.flatMap((one) => paragraph('  ', printable(one)))].join(
    '\n',
  );
}

function placeOf({ pattern, sources }: MergedRule): string {
  const places = sources.map(({ policy, line }) => (line === undefined ? policy : `${policy} line ${line}`));
  return `"${pattern.path}" (${places.join(', ')})`;
}
