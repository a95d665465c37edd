import { createMessage, encrypt, generateKey, readKey } from 'openpgp';
import { type Answer, type CallOptions, type Method, VaultClient } from '../../../../toolkit/clients/vault';
import { checkKey, type Holder } from '../../../../toolkit/deploy/init/holder-keys';
import {
  finishRotation,
  isPending,
  rotateShares,
  type ShareRotation,
} from '../../../../toolkit/operate/recovery/share-rotation';

const SHARE = 'a'.repeat(66);

/** The endpoints that replace recovery shares, with a threshold of 1. The end-to-end run tests with a real Vault. */
class FakeVault extends VaultClient {
  rotation?: { keys: readonly string[]; isVerifying: boolean };
  isReplaced = false;

  constructor() {
    super('http://127.0.0.1:0');
  }

  override async call(method: Method, path: string, { body }: CallOptions = {}): Promise<Answer> {
    const answer = (more: object = {}) => ({ status: 200, body: { progress: 0, ...more } });
    const { rotation } = this;
    switch (`${method} ${path}`) {
      case 'GET sys/rekey-recovery-key/init':
        return answer({ started: rotation !== undefined, nonce: rotation ? 'rotation' : '', required: 1 });
      case 'PUT sys/rekey-recovery-key/init':
        this.rotation = { keys: (body as { pgp_keys: string[] }).pgp_keys, isVerifying: false };
        return answer({ nonce: 'rotation' });
      case 'DELETE sys/rekey-recovery-key/init':
        delete this.rotation;
        return answer();
      case 'PUT sys/rekey-recovery-key/update':
        rotation!.isVerifying = true;
        return answer({ complete: true, keys_base64: await Promise.all(rotation!.keys.map(encryptShare)) });
      case 'GET sys/rekey-recovery-key/verify':
        if (!rotation) return { status: 400, body: { errors: ['no rekey configuration found'] } };
        return answer({ started: rotation.isVerifying, nonce: 'verification', t: 1 });
      case 'PUT sys/rekey-recovery-key/verify':
        delete this.rotation;
        this.isReplaced = true;
        return answer({ complete: true });
    }
    return { status: 404, body: {} };
  }
}

async function encryptShare(publicKey: string): Promise<string> {
  const encryptionKeys = await readKey({ binaryKey: Buffer.from(publicKey, 'base64') });
  const message = await createMessage({ text: SHARE });
  return Buffer.from(await encrypt({ message, encryptionKeys, format: 'binary' })).toString('base64');
}

let holders: readonly Holder[];
beforeAll(async () => {
  const made = ['ann', 'ben'].map(async (name) => {
    const key = await generateKey({ type: 'ecc', curve: 'curve25519Legacy', userIDs: [{ name }], format: 'object' });
    return checkKey(name, undefined, key.publicKey.armor());
  });
  holders = await Promise.all(made);
});

let vault: FakeVault;
let secrets: Map<string, { AWSCURRENT?: string; AWSPENDING?: string }>;
let rotation: ShareRotation;
beforeEach(() => {
  vault = new FakeVault();
  secrets = new Map(['ann', 'ben'].map((name) => [`strongroom-test/recovery/${name}`, { AWSCURRENT: 'old' }]));
  rotation = {
    ...{ environment: 'test', vault, holders, threshold: 1 },
    store: {
      version: async (secret, stage = 'AWSCURRENT') => secrets.get(secret)?.[stage],
      write: async (secret, _, version, stage = 'AWSCURRENT') => {
        secrets.get(secret)![stage] = version;
      },
      promote: async (secret) => {
        const versions = secrets.get(secret)!;
        versions.AWSCURRENT = versions.AWSPENDING!;
      },
    },
    collect: async (attempt) => (await attempt.give(SHARE)).last,
  };
});
const current = () => [...secrets.values()].map(({ AWSCURRENT }) => AWSCURRENT);

test('the new shares are stored before they are verified, and replace the old ones after that', async () => {
  const seen: unknown[] = [];
  await rotateShares({
    ...rotation,
    collect: async (attempt, which) => {
      seen.push([which, await isPending(rotation), current()]);
      return (await attempt.give(SHARE)).last;
    },
  });
  expect(seen).toEqual([
    ['old', false, ['old', 'old']],
    ['new', true, ['old', 'old']],
  ]);
  expect(current()).toEqual([expect.stringMatching(/^[\da-f]{64}$/), expect.stringMatching(/^[\da-f]{64}$/)]);
  expect(vault.isReplaced).toBe(true);
});

test('a rotation that fails before the last new share is cancelled, and the old shares stay valid', async () => {
  const collect: ShareRotation['collect'] = async (attempt, which) => {
    if (which === 'new') throw new Error('The input ended.');
    return (await attempt.give(SHARE)).last;
  };
  await expect(rotateShares({ ...rotation, collect })).rejects.toThrow('The input ended. The old shares stay valid.');
  expect(vault.rotation).toBeUndefined();
  expect(current()).toEqual(['old', 'old']);
});

test('if the answer to the last new share is lost, the next run finishes with the new shares', async () => {
  const collect: ShareRotation['collect'] = async (attempt, which) => {
    const { last } = await attempt.give(SHARE);
    return which === 'new' ? undefined : last;
  };
  await expect(rotateShares({ ...rotation, collect })).rejects.toThrow(
    'If Vault got the last new share, the new shares are valid, otherwise the old ones. Run this command again.',
  );
  expect([await isPending(rotation), current()]).toEqual([true, ['old', 'old']]);
  await finishRotation(rotation);
  expect([await isPending(rotation), vault.rotation]).toEqual([false, undefined]);
  expect(current()).not.toContain('old');
});

test('a share that is encrypted for someone else is not stored', async () => {
  const [ann, ben] = holders as [Holder, Holder];
  const swapped = [{ ...ann, encryptionKeyIds: ben.encryptionKeyIds }, ben];
  await expect(rotateShares({ ...rotation, holders: swapped })).rejects.toThrow(
    /^Vault encrypted the share of 'ann' for the key .* The old shares stay valid\.$/,
  );
  expect(await isPending(rotation)).toBe(false);
});
