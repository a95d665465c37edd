import { runProgram } from '../../../cli/run-program';
import { type Reply, vaultStub } from '../../../cli/vault-stub';
import { loadEnvironments } from '../../../example/project';
import { HEALTH } from '../../deploy/init/fake-vault';

const nonce = '00000000-0000-0000-0000-000000000001';
const { recovery } = loadEnvironments().find(({ name }) => name === 'prod')!;
const holders = Object.values(recovery!.holders).map(({ fingerprint }) => fingerprint!.toLowerCase());

/** What a holder sees who is asked to give the last share. @param keys Fingerprints of the keys that get the new shares. */
async function joinRotation(keys: readonly string[]) {
  const answer = (body: object): Reply => Object.assign({ data: {} }, body);
  const replies: Readonly<Record<string, Reply>> = {
    [HEALTH]: {},
    'GET sys/rekey-recovery-key/init': answer({
      started: true,
      nonce,
      progress: 2,
      required: 3,
      pgp_fingerprints: keys,
    }),
    'GET sys/rekey-recovery-key/verify': answer({ started: false }),
  };
  const vault = await vaultStub(({ line }) => replies[line]);
  const result = await runProgram(['recovery', 'rotate', 'prod', '--share', nonce], { VAULT_ADDR: vault.address });
  await vault.stop();
  expect(result.stderr).not.toContain('hidden');
  return result;
}

test.each([
  ['someone else', [...holders.slice(1), 'e'.repeat(40)]],
  ['nobody', []],
])('no holder is asked for a share if the new ones are encrypted for %s', async (_, keys) => {
  const { status, stderr } = await joinRotation(keys);
  expect(stderr).toMatch(/^The new shares are not encrypted for the holders of prod\. /);
  expect(status).toBe(1);
});

test('the last share must be given where the rotation was started, because Vault answers it there', async () => {
  const { status, stderr } = await joinRotation(holders);
  expect(stderr).toMatch(/^Only the last share is missing\. /);
  expect(status).toBe(1);
});
