import type { MergedRule, Request } from '../../constructs/vault/acl/acl';
import type { DecidingTemplate } from '../../constructs/vault/acl/deciding-templates';
import type { Explanation } from '../../constructs/vault/acl/explain';
import { type CanOptions, can } from '../../toolkit/review/acl/can';
import { paragraph, printable } from '../../toolkit/text';
import { caller } from '../caller';
import { colour } from '../terminal/colour';

/** Exits with 0 only if the request is allowed for every client. */
export function canCommand({ json, ...options }: CanOptions & { readonly json?: boolean }): void {
  const { allowed, request, explanation, templates } = can(caller(), options);
  if (!allowed) process.exitCode = 1;
  console.log(json ? asJson(explanation, templates) : asText(request, explanation, templates));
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
