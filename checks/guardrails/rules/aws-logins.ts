import type { SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import { texts } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

/** Roles that CI can change begin like this. */
const changeable = /:role\/(strongroom-.*)$/;

export const awsLogins: Guardrail = {
  id: 'SR-VAULT-07',
  title: 'AWS logins whose IAM role CI can change use a role of the same stack',
  why: 'CI can create roles that begin with strongroom-. If such a role does not exist, CI could create it, and log in to Vault as the workload.',
  check: (stack) =>
    stack
      .resources('vault_aws_auth_backend_role')
      .flatMap((at) => foreignRoles(stack, at))
      .map(([at, role]) => ({
        at,
        fix: `Create '${role}' in this stack with WorkloadIdentity, or use a role whose name begins differently.`,
      })),
};

function foreignRoles(
  stack: SynthesizedStack,
  at: SynthesizedElement,
): readonly (readonly [SynthesizedElement, string])[] {
  const own = stack.resources('aws_iam_role').map(({ config }) => config['name']);
  return texts(at.config['bound_iam_principal_arns']).flatMap((arn) => {
    const role = changeable.exec(arn)?.[1];
    return role && !own.includes(role) && !isOfCi(stack, role) ? [[at, role] as const] : [];
  });
}

/** CI cannot change its own roles. With a hyphen, the name of another environment could begin like this one, whose CI can create such a role. */
function isOfCi({ environment }: SynthesizedStack, role: string): boolean {
  const name = /^strongroom-([a-z\d-]+)-ci-(?:plan|save|apply)$/.exec(role)?.[1];
  return name !== undefined && (name === environment.name || !name.includes('-'));
}
