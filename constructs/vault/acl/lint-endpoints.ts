import type { Acl, MergedRule } from './acl';
import { type Endpoint, endpointsAt, mountOf } from './endpoints';
import { type FindingOf, placeOfMerged } from './finding';
import { adviceToGrant } from './internal/advice';
import { operationsIn } from './operations';
import { ANY_SEGMENT } from './overlap';
import { denies } from './rule';

export type EndpointLint = 'no-such-operation' | 'create-without-update' | 'sudo-missing' | 'api-prefix' | 'inner-plus';

type Problem = Pick<FindingOf<EndpointLint>, 'lint' | 'message'> & { readonly advice: string };

/** Finds rules that match no request, or lack the capability that their endpoints require. A surplus capability is not a finding. */
export function lintEndpoints(acl: Acl): readonly FindingOf<EndpointLint>[] {
  return acl.rules.flatMap((rule) => {
    const problem = pathProblem(rule) ?? capabilityProblem(rule);
    if (!problem) return [];
    return {
      ...placeOfMerged(rule),
      lint: problem.lint,
      message: `${problem.message} ${adviceToGrant(problem.advice, rule)}`,
    };
  });
}

function pathProblem({ pattern: { path, segments } }: MergedRule): Problem | undefined {
  if (path.startsWith('v1/')) {
    const message = 'Paths in a policy do not begin with v1/, so the rule never applies.';
    return { lint: 'api-prefix', message, advice: `Write '${path.slice(3)}'.` };
  }
  const partial = segments.find((segment) => /^\+[-_.]|[-_.]\+$/.test(segment));
  if (partial === undefined) return undefined;
  const message = `'+' is a wildcard only as a whole segment. The rule does not apply to '${partial.replace('+', ANY_SEGMENT)}'.`;
  return { lint: 'inner-plus', message, advice: "Write '+' alone, or '*' at the end of the path." };
}

function capabilityProblem({ rule, pattern }: MergedRule): Problem | undefined {
  const mount = mountOf(pattern.path);
  const granted: readonly string[] = operationsIn(rule);
  if (!mount || denies(rule) || rule.capabilities.length === 0) return undefined;
  // `lintKv` reports a list of data. Events and recovery are not operations in OpenAPI.
  if (granted.some((op) => op === 'subscribe' || op === 'recover')) return undefined;
  if (mount.type === 'kv' && mount.below.startsWith('data/') && granted.includes('list')) return undefined;
  const endpoints = endpointsAt(mount);
  if (endpoints.length === 0 || endpoints.some(({ capabilities }) => capabilities.length === 0)) return undefined;

  const possible = capabilitiesOf(endpoints);
  const these = pattern.kind === 'exact' ? 'this path' : 'these paths';
  if (granted.includes('create') && !granted.includes('update') && possible.has('update') && !possible.has('create')) {
    const message = `Every write to ${these} is an update, also the first, so create allows nothing.`;
    return { lint: 'create-without-update', message, advice: 'Grant update.' };
  }
  const usable = endpoints.filter(({ capabilities }) => capabilities.some((op) => granted.includes(op)));
  if (usable.length === 0) {
    const message =
      `The rule allows no request: it grants ${rule.capabilities.join(', ')}, but Vault has only ` +
      `${[...possible].join(', ')} on ${these}.`;
    return { lint: 'no-such-operation', message, advice: 'Correct the capabilities or the path.' };
  }
  if (usable.every(({ sudo }) => sudo) && !rule.capabilities.some((capability) => capability === 'sudo')) {
    const message = `The rule allows no request, because Vault also requires sudo on ${these}.`;
    return { lint: 'sudo-missing', message, advice: 'Grant sudo, or delete the rule.' };
  }
  return undefined;
}

function capabilitiesOf(endpoints: readonly Endpoint[]): ReadonlySet<string> {
  return new Set(endpoints.flatMap(({ capabilities }) => capabilities));
}
