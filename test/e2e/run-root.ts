import { recoveryShareName } from '../../stacks/names';
import { ShareStore } from '../../toolkit/deploy/init/share-store';
import { RootGeneration } from '../../toolkit/operate/root/root-token';
import { awsAccess } from '../context';
import { openShare } from './open-share';
import type { VaultRun } from './vault-run';

/**
 * Generates the root token of a run with as many recovery shares as are needed. The root token of the ceremony is revoked.
 *
 * @param privateKeys Armored private keys by holder.
 * @param token From Vault 2.0 on, a token of break-glass.
 */
export async function generateRoot(
  run: VaultRun,
  privateKeys: ReadonlyMap<string, string>,
  token = '',
): Promise<string> {
  const { environment } = run;
  const store = new ShareStore(awsAccess(environment));
  const generation = await RootGeneration.begin(await run.connect(token));
  const givers = [...privateKeys].slice(-environment.recovery!.threshold);
  for (const [holder, privateKey] of givers) {
    const share = await openShare(store, recoveryShareName(environment.name, holder), privateKey);
    run.secrets.push(share);
    await generation.give(share);
  }
  run.rootToken = generation.token!;
  run.secrets.push(run.rootToken);
  return givers.map(([holder]) => holder).join(', ');
}

/** Revokes the root token of a run. @throws Error if it still works. */
export async function revokeRoot({ root }: VaultRun): Promise<undefined> {
  await root.expect('POST', 'auth/token/revoke-self');
  await root.isRefused('GET', 'auth/token/lookup-self');
}
