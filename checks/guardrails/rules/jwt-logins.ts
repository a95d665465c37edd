import type { SynthesizedElement } from '../../../synth/synthesized-stack';
import { isBlock, texts } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

/** Claims that identify the project of a job. */
const projectClaims = /^(repository|repository_id|project_id|project_path|job_workflow_ref|sub)$/;

export const jwtLogins: Guardrail = {
  id: 'SR-VAULT-03',
  title: 'JWT logins name an audience and a project',
  why: 'GitHub and GitLab sign the tokens of all their users. A login for an owner would admit the writers of all its projects.',
  check: (stack) =>
    stack
      .resources('vault_jwt_auth_backend_role')
      // Users log in with the type `oidc`, which uses the client ID as the audience.
      .filter((role) => role.config['role_type'] === 'jwt' && !isBound(role))
      .map((at) => ({
        at,
        fix: 'Set bound_audiences. Also name a project in bound_claims, without wildcards, or set bound_subject.',
      })),
};

function isBound({ config }: SynthesizedElement): boolean {
  const claims = isBlock(config['bound_claims']) ? Object.entries(config['bound_claims']) : [];
  const project = claims.some(([name, value]) => projectClaims.test(name) && !String(value).includes('*'));
  return texts(config['bound_audiences']).some(Boolean) && (project || Boolean(config['bound_subject']));
}
