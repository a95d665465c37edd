import type { Guardrail } from '../guardrail';

const allowed = ['aws', 'helm', 'kubernetes', 'vault'];

export const providerAllowList: Guardrail = {
  id: 'SR-TF-01',
  title: `Stacks use only the providers ${allowed.join(', ')}, each in one exact version`,
  why: 'Providers run with the credentials of the pipeline. Some, such as random and tls, store secrets in state.',
  check: (stack) => [
    ...stack.requiredProviders
      .filter(({ config: { source, version } }) => !isKnown(source) || !/^\d+\.\d+\.\d+$/.test(String(version)))
      .map((at) => ({
        at,
        fix: `Remove the provider ${at.type}. If you need it, review it, pin its version and add it to checks/guardrails/rules/provider-allow-list.ts.`,
      })),
    // Terraform also installs the provider of a resource if required_providers does not name it.
    ...[...stack.allResources(), ...stack.allData(), ...stack.allEphemeral()]
      .filter(({ type }) => ![...allowed, 'terraform'].includes(type.split('_')[0]!))
      .map((at) => ({ at, fix: `Use a resource of the providers ${allowed.join(', ')}.` })),
  ],
};

function isKnown(source: unknown): boolean {
  const [, name] = /^(?:(?:registry\.terraform\.io\/)?hashicorp\/)?([a-z]+)$/.exec(String(source)) ?? [];
  return name !== undefined && allowed.includes(name);
}
