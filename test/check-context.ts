import { loadProject } from '../synth/load-project';
import type { Variables } from '../toolkit/identity';
import type { CheckContext } from '../toolkit/operate/doctor/check';
import { targetOf } from './context';

interface Given extends Pick<CheckContext, 'environment' | 'stacks' | 'now'> {
  readonly variables: Variables;
}

/** The input of a check, with this process's login to AWS. Other logins, and the region, come only from `variables`. */
export function checkContext({ environment, stacks, variables, now }: Given): CheckContext {
  const hidden = Object.keys(process.env).filter((name) => /^(VAULT_|GITHUB_|GH_|AWS_.*REGION$|HOME$)/.test(name));
  const target = targetOf(environment, {
    ...Object.fromEntries(hidden.map((name) => [name, undefined])),
    ...variables,
  });
  return {
    ...target,
    stacks,
    now,
    get project() {
      return loadProject();
    },
  };
}
