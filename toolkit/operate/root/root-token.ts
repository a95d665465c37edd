import { UserError } from '../../../constructs/user-error';
import { type VaultClient, VaultRefusal } from '../../clients/vault';
import { poll } from '../../poll';
import { printable } from '../../text';
import { generatesRoot, ShareAttempt } from './share-attempt';

/**
 * An attempt of several holders to generate a root token, which this process has started.
 *
 * @see https://developer.hashicorp.com/vault/docs/troubleshoot/generate-root-token
 */
export class RootGeneration extends ShareAttempt {
  /** The root token, if this process has given the last share or decoded the result. */
  token?: string;
  /** Milliseconds since 1970. */
  readonly startedAt = Date.now();

  private constructor(
    vault: VaultClient,
    nonce: string,
    private readonly otp: string,
  ) {
    super(vault, generatesRoot, nonce);
  }

  /** @throws UserError if another attempt is in progress, or if Vault requires a login. */
  static async begin(vault: VaultClient): Promise<RootGeneration> {
    const { nonce, otp } = await ShareAttempt.start(vault, generatesRoot, {});
    return new RootGeneration(vault, nonce, otp);
  }

  override async give(share: string) {
    const given = await super.give(share);
    if (given.last) this.decode(given.last.encoded_token);
    return given;
  }

  /** Sets {@link token}. @throws UserError if the encoded token belongs to another attempt. */
  decode(encodedToken: string): void {
    const [bytes, pad] = [Buffer.from(encodedToken, 'base64'), Buffer.from(this.otp)];
    const token = Buffer.from(bytes.map((byte, index) => byte ^ (pad[index] ?? 0))).toString();
    if (bytes.length !== pad.length || !/^hvs\.\w+$/.test(token)) {
      throw new UserError('This is not the encoded token of this attempt.');
    }
    this.token = token;
  }
}

/** @throws UserError if the token is not valid. */
export async function lookUpSelf(
  vault: VaultClient,
  token: string,
): Promise<{ readonly accessor: string; readonly isRoot: boolean }> {
  const { status, body } = await vault.call('GET', 'auth/token/lookup-self', { token });
  if (status !== 200) throw new UserError(`The Vault token is not valid, or has expired (${status}).`);
  return { accessor: printable(body.data.accessor), isRoot: body.data.policies.includes('root') };
}

/** A token as Vault describes it to those who have its accessor. */
export interface Token {
  readonly accessor: string;
  readonly display_name: string;
  readonly policies: readonly string[];
  /** Null for a token that never expires. */
  readonly expire_time: string | null;
  /** Seconds since 1970. */
  readonly creation_time: number;
  /** Endpoint that created it: `auth/token/…`, or that of a login. */
  readonly path: string;
  /** Whether it stays valid when the token that created it ends. */
  readonly orphan: boolean;
}

/**
 * Undefined if the token has expired or was revoked.
 *
 * @param token Needs permission to look up accessors. @default - the token of the client
 * @throws VaultRefusal without that permission.
 */
export async function lookUpAccessor(vault: VaultClient, accessor: string, token?: string): Promise<Token | undefined> {
  const options = { ...(token && { token }), body: { accessor } };
  return vault.expect('POST', 'auth/token/lookup-accessor', options).then(
    ({ data }) => data,
    (error) => {
      // For an accessor that no longer exists, Vault 1.21 returns 403, and 2.0 returns 404.
      if (error instanceof VaultRefusal && (error.status === 404 || error.message.includes('invalid accessor'))) return;
      throw error;
    },
  );
}

/**
 * Revokes all root tokens, and verifies that none is valid any more.
 *
 * @param token A root token, which is revoked last, or one with the policy `break-glass` or `security`.
 * @throws UserError if a root token is still valid.
 */
export async function revokeAllRootTokens(vault: VaultClient, token: string): Promise<void> {
  const own = await lookUpSelf(vault, token);
  const { data } = await vault.expect('GET', 'auth/token/accessors?list=true', { token });
  for (const accessor of data.keys as string[]) {
    // With a token, Vault revokes those that it created: they are still in the list.
    const found = await lookUpAccessor(vault, accessor, token);
    if (accessor === own.accessor || !found?.policies.includes('root')) continue;
    await vault.expect('POST', 'auth/token/revoke-accessor', { token, body: { accessor } });
    if (await lookUpAccessor(vault, accessor, token)) {
      throw new UserError(`The root token with the accessor ${printable(accessor)} is still valid.`);
    }
  }
  if (own.isRoot) await revokeSelf(vault, token);
}

/**
 * Revokes a root token that only this process has. Retries for a minute: when the process has ended, nobody can use the token to revoke it.
 *
 * @throws UserError that says how to revoke the token, if it is still valid.
 */
export async function revokeRootToken(
  vault: VaultClient,
  token: string,
  accessor = '<accessor>',
  seconds = 60,
): Promise<void> {
  const result = await poll(() => revokeSelf(vault, token).then(() => ({})), seconds);
  if (typeof result !== 'string') return;
  throw new UserError(
    `The root token is STILL VALID: ${result} Log in as break-glass or security, and revoke it: ` +
      `vault token revoke -accessor ${accessor} (npx strongroom doctor lists the accessors of root tokens).`,
  );
}

/** @throws UserError if the token is still valid. */
async function revokeSelf(vault: VaultClient, token: string): Promise<void> {
  const { status } = await vault.call('POST', 'auth/token/revoke-self', { token });
  const { status: found } = await vault.call('GET', 'auth/token/lookup-self', { token });
  if (found !== 403)
    throw new UserError(`Vault answered with ${status} to its revocation, and with ${found} to its lookup.`);
}
