import { randomUUID } from 'node:crypto';
import { UserError } from '../constructs/user-error';
import { type Block, texts } from '../synth/terraform-json';
import type { VaultClient } from '../toolkit/clients/vault';
import type { IdentityProvider } from './identity-provider';

/** Returns the token of a CI job that a JWT role accepts. @param other Claims that differ from those of the role. @default - none */
export function jobToken(provider: IdentityProvider, role: Block, other: object = {}): string {
  const [aud] = texts(role['bound_audiences']);
  // A role that accepts several values has them in one text.
  const claims = Object.entries(role['bound_claims'] as object).map(([name, values]) => [name, values.split(',')[0]]);
  return provider.token({ sub: String(role['role_name']), aud, ...Object.fromEntries(claims), ...other });
}

/**
 * Logs a person in to Vault by single sign-on, as their browser would.
 *
 * @param mount Path of the auth method.
 * @param role Configuration of the role that people log in with.
 * @returns the token
 */
export async function logInPerson(
  vault: VaultClient,
  provider: IdentityProvider,
  { mount, role, person, groups }: { mount: string; role: Block; person: string; groups: readonly string[] },
): Promise<string> {
  const body = { redirect_uri: texts(role['allowed_redirect_uris'])[0], client_nonce: randomUUID() };
  const { auth_url } = (await vault.expect('POST', `auth/${mount}/oidc/auth_url`, { body })).data;
  if (!auth_url) throw new UserError(`auth/${mount} has no client, or refuses ${body.redirect_uri}`);
  const back = provider.logIn(auth_url, person, groups);
  back.set('client_nonce', body.client_nonce);
  const { auth } = await vault.expect('GET', `auth/${mount}/oidc/callback?${back}`);
  return auth.client_token;
}
