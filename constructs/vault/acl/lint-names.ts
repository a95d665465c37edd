import type { Policy } from './acl';
import type { Finding } from './finding';
import { adviceToGrant } from './internal/advice';
import { ANY_SEGMENT } from './overlap';
import { patternOf } from './pattern';
import type { PolicyRule } from './rule';
import { directivesIn, isKnownDirective } from './templates';

/** Names that someone else can get later. The name of an alias comes from its auth method. */
const BY_NAME =
  /^identity\.(entity\.name|entity\.aliases\.(\$\{[^}]+\}|[^.]+)\.name|groups\.names\..*|groups\.ids\.[^.]+\.name)$/;

/** Vault's policy `default` has this rule. The name selects the client's own entity, whoever had it before. */
const OWN_ENTITY = 'identity/entity/name/{{identity.entity.name}}';

/** Finds mistakes in the name of a policy, and in single paths. */
export function lintNames(policies: readonly Policy[]): readonly Finding[] {
  return policies.flatMap(({ name, rules }) => [
    ...nameFindings(name),
    ...rules.flatMap((rule) =>
      pathFindings(name, rule).map((finding) => ({ policy: name, ...placeOf(rule), ...finding })),
    ),
  ]);
}

export function placeOf({ path, line }: PolicyRule): Pick<Finding, 'path' | 'line'> {
  return { path, ...(line !== undefined && { line }) };
}

function nameFindings(policy: string): readonly Finding[] {
  const lower = policy.toLowerCase();
  const findings: Finding[] = [];
  if (lower !== policy)
    findings.push({
      lint: 'capitals',
      policy,
      message: `Vault stores the name as '${lower}', so every plan would show a change. Write it in lower case.`,
    });
  if (lower === 'root')
    findings.push({
      lint: 'root',
      policy,
      message:
        'The policy root allows everything. Vault ignores its rules, and refuses other policies beside it. Use a policy of your own.',
    });
  return findings;
}

function pathFindings(policy: string, rule: PolicyRule): readonly Omit<Finding, 'policy'>[] {
  const advise = (advice: string): string => adviceToGrant(advice, { rule, sources: [{ policy }] });
  const { literal, open } = patternOf(rule.path);
  const findings: Omit<Finding, 'policy'>[] = [];
  if (literal.includes('*'))
    findings.push({
      lint: 'inner-star',
      message: directivesIn(rule.path).some((directive) => directive.includes('*'))
        ? `'*' is not a wildcard in a template, so Vault finds no value and ignores the rule. ${advise('Write the whole accessor or key.')}`
        : `'*' is a wildcard only at the end. The rule applies to ${open ? 'paths that begin with' : 'the path'} '${literal}', with the ` +
          `star as a character. ${advise("Write '+' for one whole segment.")}`,
      witness: { path: rule.path.replaceAll('*', ANY_SEGMENT), op: 'read' },
    });
  for (const directive of new Set(directivesIn(rule.path))) {
    if (!isKnownDirective(directive))
      findings.push({
        lint: 'template-unknown',
        message: `Vault has no value for {{${directive}}}, so it ignores the rule. ${advise('Use a valid one, for example {{identity.entity.id}}.')}`,
      });
    else if (BY_NAME.test(directive) && rule.path !== OWN_ENTITY)
      findings.push({
        lint: 'template-name',
        message: `Someone else can get the name in {{${directive}}} later, and this access with it. Use the ID, which is never reused.`,
      });
  }
  return findings;
}
