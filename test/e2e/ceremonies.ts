import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { local } from '../../environments/local';
import { findMoto, findVault } from '../../region/tools';
import { synthesize } from '../../synth/synthesize';
import { Moto, useAws } from '../servers/moto';
import { type CeremonyDrills, ceremonyDrills } from './ceremony';
import { findNoSecret } from './leaks';
import { type Results, Skip } from './results';
import { rootByHolders } from './root-holders';
import { runFolder } from './run-folder';
import { shareRotation } from './share-rotation';

/** Everything that holders of recovery shares do. Each check has a Vault of its own. */
export async function checkCeremonies(results: Results): Promise<void> {
  const vault = await findVault();
  let aws: Moto | undefined;
  const drills: CeremonyDrills = {
    vault: async () => {
      if ('sentence' in vault) throw new Skip(vault.sentence);
      if (!aws) throw new Skip('AWS is not emulated');
      return vault;
    },
    region: local.region,
    stacks: synthesize({ environment: local.name }).stacks,
    folder: join(runFolder, 'ceremonies'),
    secrets: [],
  };
  mkdirSync(drills.folder, { recursive: true });
  try {
    await results.run([
      results.check('an emulator has KMS and Secrets Manager', async (say) => {
        const moto = await findMoto(say);
        if ('sentence' in moto) throw new Skip(moto.sentence);
        aws = await Moto.start(moto, local.account, join(drills.folder, 'moto.log'));
        useAws(aws.url);
        return undefined;
      }),
      ...shareRotation(drills, results),
      ...ceremonyDrills(drills, results),
      ...rootByHolders(drills, results),
      results.check('no token or share of a ceremony is in its records, logs or output', () => {
        if (drills.secrets.length === 0) throw new Skip('no Vault was initialized');
        return findNoSecret(drills.secrets, [runFolder]);
      }),
    ]);
  } finally {
    await aws?.stop();
  }
}
