import type { SynthesizedElement } from '../../../synth/synthesized-stack';
import { isLiteral, texts } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const kubernetesLogins: Guardrail = {
  id: 'SR-VAULT-02',
  title: 'Kubernetes logins name their service accounts, their namespaces and an audience',
  why: 'A wildcard admits everyone who can create a namespace or a service account. Without an audience, every service that receives a token can log in with it.',
  check: (stack) =>
    stack
      .resources('vault_kubernetes_auth_backend_role')
      .filter((role) => !isBound(role))
      .map((at) => ({
        at,
        fix: 'Name each service account, each namespace and an audience. Do not use wildcards or a namespace selector.',
      })),
};

function isBound({ config }: SynthesizedElement): boolean {
  const bindings = [config['bound_service_account_names'], config['bound_service_account_namespaces']].map(texts);
  return (
    bindings.every((names) => names.length > 0 && names.every((name) => isLiteral(name) && !name.includes('*'))) &&
    config['bound_service_account_namespace_selector'] === undefined &&
    isLiteral(config['audience'])
  );
}
