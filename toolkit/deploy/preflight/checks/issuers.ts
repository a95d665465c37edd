import { failure, ok } from '../../../../checks/compliance/finding';
import type { SynthesizedStack } from '../../../../synth/synthesized-stack';
import { request } from '../../../clients/web';
import type { Check } from '../../../operate/doctor/check';

export const issuers: Check = {
  id: 'issuers',
  why: 'Vault reads the discovery document of each issuer when its login is configured, and refuses the login without it.',
  run: async ({ stacks }) => {
    const wrong = await wrongIssuers(stacks);
    if (wrong.length > 0)
      return failure(wrong.join('; '), 'correct the URL in the environment, in the organization, or in the tenant');
    return ok(issuersOf(stacks).join(', ') || 'none');
  },
};

/** Returns the issuers whose tokens a Vault could not verify, with the reason. */
export async function wrongIssuers(stacks: readonly SynthesizedStack[]): Promise<readonly string[]> {
  const reasons = await Promise.all(
    issuersOf(stacks).map(async (issuer) => [issuer, await mistakeOf(issuer)] as const),
  );
  return reasons.flatMap(([issuer, reason]) => (reason ? [`${issuer} ${reason}`] : []));
}

function issuersOf(stacks: readonly SynthesizedStack[]): readonly string[] {
  const backends = stacks.flatMap((stack) => stack.resources('vault_jwt_auth_backend'));
  return [...new Set(backends.map(({ config }) => String(config['oidc_discovery_url'])))];
}

async function mistakeOf(issuer: string): Promise<string | undefined> {
  const url = `${issuer.replace(/\/$/, '')}/.well-known/openid-configuration`;
  try {
    const answer = await request(url);
    if (!answer.ok) return `answers with ${answer.status} at ${url}`;
    const document = (await answer.json()) as { readonly issuer?: string };
    return document.issuer === issuer ? undefined : `calls itself ${document.issuer}`;
  } catch (error) {
    const { cause, message } = error as Error & { readonly cause?: { readonly code?: string } };
    return `does not answer (${cause?.code ?? message})`;
  }
}
