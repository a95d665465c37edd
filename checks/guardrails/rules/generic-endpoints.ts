import type { Guardrail } from '../guardrail';

const allowed = [
  /^(?!(auth|identity|sys)\/)[\w-]+(\/[\w-]+)*\/(metadata|rotate-root)(\/[\w@+=-][\w.@+=-]*)+$/,
  /^sys\/(quotas\/config|config\/ui\/headers\/[\w-]+)$/,
];

/** Whether a generic endpoint at this path cannot give access. */
export function isHarmlessEndpoint(path: string): boolean {
  return allowed.some((pattern) => pattern.test(path));
}

export const genericEndpoints: Guardrail = {
  id: 'SR-VAULT-10',
  title:
    'Generic endpoints only write metadata of secrets, settings of quotas and headers of the UI, or rotate root passwords',
  why: 'Reviews and other guardrails cannot tell what a generic endpoint does. It could grant any access unnoticed.',
  check: (stack) =>
    stack
      .resources('vault_generic_endpoint')
      .filter(({ config }) => !isHarmlessEndpoint(String(config['path'])))
      .map((at) => ({
        at,
        fix: `Use a construct or a specific resource of the Vault provider for ${at.config['path']}.`,
      })),
};
