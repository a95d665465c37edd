import { UserError } from '../../../constructs/user-error';
import { type Method, type VaultClient, VaultRefusal } from '../../clients/vault';
import { printable } from '../../text';

/** Why holders give their shares, and the endpoints of Vault that collect them. */
interface Purpose {
  /** Completes "an attempt to …". */
  readonly does: string;
  readonly status: string;
  readonly update: string;
  /** How to end an attempt that nobody continues. */
  readonly cancel: string;
}

export const generatesRoot: Purpose = {
  does: 'generate a root token',
  status: 'sys/generate-root/attempt',
  update: 'sys/generate-root/update',
  cancel: 'run npx strongroom root cancel',
};

/** @see https://developer.hashicorp.com/vault/api-docs/system/rekey-recovery-key */
export const replacesShares: Purpose = {
  does: 'replace the recovery shares',
  status: 'sys/rekey-recovery-key/init',
  update: 'sys/rekey-recovery-key/update',
  cancel: 'add --start-over',
};

/** The second half of {@link replacesShares}. It has a nonce of its own. */
export const verifiesNewShares: Purpose = {
  ...replacesShares,
  does: 'verify the new recovery shares',
  status: 'sys/rekey-recovery-key/verify',
  update: 'sys/rekey-recovery-key/verify',
};

/** Recovery shares that an attempt has, and how many it needs. */
export interface Progress {
  readonly given: number;
  readonly needed: number;
}

/** Several holders give their recovery shares to Vault, for one purpose. */
export class ShareAttempt {
  protected constructor(
    readonly vault: VaultClient,
    private readonly purpose: Purpose,
    /** Identifies the attempt, so that no holder gives a share to another one. */
    readonly nonce: string,
    /** Fingerprints of the OpenPGP keys for which Vault encrypts new shares. */
    readonly fingerprints: readonly string[] = [],
  ) {}

  /** @returns the attempt, or undefined if none is in progress */
  static async current(vault: VaultClient, purpose: Purpose): Promise<ShareAttempt | undefined> {
    const { started, nonce, pgp_fingerprints: keys } = await request(vault, purpose, 'GET', purpose.status);
    if (!started) return undefined;
    const fingerprints = (keys ?? []).map((fingerprint: string) => fingerprint.toUpperCase());
    return new ShareAttempt(vault, purpose, nonce, fingerprints);
  }

  /** @returns Vault's answer to the start of an attempt @throws UserError if another one is in progress, or if Vault requires a login. */
  protected static async start(vault: VaultClient, purpose: Purpose, body: object) {
    const other = await ShareAttempt.current(vault, purpose);
    if (!other) return request(vault, purpose, 'PUT', purpose.status, body);
    throw new UserError(
      `Another attempt to ${purpose.does} is in progress (nonce ${other.nonce}). If nobody started it, ${purpose.cancel}.`,
    );
  }

  /** Starts to replace all recovery shares. The old ones stay valid until the new ones are verified. */
  static async replaceShares(vault: VaultClient, publicKeys: readonly string[], threshold: number) {
    const { nonce } = await ShareAttempt.start(vault, replacesShares, {
      secret_shares: publicKeys.length,
      secret_threshold: threshold,
      pgp_keys: publicKeys,
      require_verification: true,
    });
    return new ShareAttempt(vault, replacesShares, nonce);
  }

  /** The attempt that somebody else started. @param nonce @default - any @throws UserError if there is none with this nonce. */
  static async join(vault: VaultClient, purpose: Purpose, nonce?: string): Promise<ShareAttempt> {
    const current = await ShareAttempt.current(vault, purpose);
    if (!current) throw new UserError(noAttempt(purpose));
    if (!nonce || current.nonce === nonce) return current;
    throw new UserError(
      `The attempt in progress has the nonce ${current.nonce}, not ${nonce}. Do not give your share before you know who started it.`,
    );
  }

  /** Shares of all holders. Undefined when the attempt has ended, by its last share or because it was cancelled. */
  async progress(): Promise<Progress | undefined> {
    const answer = await request(this.vault, this.purpose, 'GET', this.purpose.status);
    return answer.started && answer.nonce === this.nonce ? progressIn(answer) : undefined;
  }

  /** @returns also Vault's answer, if this was the last share @throws UserError if Vault refuses the share, or the combination of all shares. */
  async give(share: string) {
    const body = { key: checkShare(share), nonce: this.nonce };
    const answer = await request(this.vault, this.purpose, 'PUT', this.purpose.update, body);
    return { ...progressIn(answer), ...(answer.complete && { last: answer }) };
  }

  /** Some versions of Vault ignore the nonce, and would cancel a later attempt. @returns whether the attempt was in progress */
  async cancel(): Promise<boolean> {
    if (!(await this.progress())) return false;
    await request(this.vault, this.purpose, 'DELETE', this.purpose.status, { nonce: this.nonce });
    return true;
  }
}

function noAttempt({ does }: Purpose): string {
  return `No attempt to ${does} is in progress.`;
}

/** Errors of Vault, and what they mean for a holder. */
const refusals: readonly (readonly [error: RegExp, meaning: (purpose: Purpose) => string])[] = [
  [
    /: 403 /,
    ({ does }) =>
      `Vault requires a login to ${does}. To give a share, add --holder <name>. To start or cancel, log in as break-glass, ` +
      'and put the token into VAULT_TOKEN. If nobody can log in, see docs/runbooks/no-login.md.',
  ],
  [/no [\w ]+ in progress/, noAttempt],
  [/incorrect nonce/, () => 'Another attempt is in progress now. Ask the person who started yours.'],
  [/already been provided/, () => 'This share was already given. Each holder gives their own.'],
  [
    /generation aborted|failed to compute|verification failed/,
    () =>
      'At least one of the shares is wrong. Vault does not report which one, and has discarded all of them: give them again.',
  ],
];

/** @throws UserError that a holder understands, if Vault refuses. Vault's messages contain no shares. */
async function request(vault: VaultClient, purpose: Purpose, method: Method, path: string, body?: object) {
  const answer = await vault.expect(method, path, body && { body }).catch((error) => {
    if (!(error instanceof VaultRefusal)) throw error;
    // Vault refuses to report on a verification before there is one.
    if (method === 'GET' && error.message.includes('no rekey configuration found')) return { started: false };
    const [, meaning] = refusals.find(([pattern]) => pattern.test(error.message)) ?? [];
    throw new UserError(meaning?.(purpose) ?? `Vault refuses ${error.message}`, { cause: error });
  });
  // Holders see the nonce and the encoded token at their terminals.
  return { ...answer, nonce: printable(answer.nonce ?? ''), encoded_token: printable(answer.encoded_token ?? '') };
}

/** The verification of new shares reports its threshold as `t`. */
function progressIn({ progress, required, t }: Readonly<Record<'progress' | 'required' | 't', number>>): Progress {
  return { given: progress, needed: required ?? t };
}

/**
 * Reads a share of 33 bytes, in hexadecimal or base64, with or without the label that `vault operator` prints before it.
 *
 * @returns the share in hexadecimal
 * @throws UserError that does not repeat the text.
 */
export function checkShare(text: string): string {
  const share = text.trim().replace(/^((Recovery|Unseal) )?Key \d+: */, '');
  if (/^[0-9a-f]{66}$/i.test(share)) return share.toLowerCase();
  // The first 44 digits of a share in hexadecimal are also valid base64.
  if (/^[a-z0-9+/]{44}$/i.test(share) && /[^0-9a-f]/i.test(share)) return Buffer.from(share, 'base64').toString('hex');
  if (/^(-----BEGIN PGP MESSAGE|w[U-Zc][\w+/]{100}|c1[0-9a-f]{200})/.test(share)) {
    throw new UserError('This share is still encrypted. Decrypt it with gpg --decrypt, and give the result.');
  }
  if (share.includes('\n')) throw new UserError('This is not a recovery share: it has several lines. Give one share.');
  throw new UserError('This is not a recovery share. A share has 66 hexadecimal digits.');
}
