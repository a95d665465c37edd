import { UserError } from '../../constructs/user-error';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import type { VaultClient } from '../clients/vault';
import { findWaiting, seedWaiting } from '../deploy/seed/seed';
import { seedableSecret } from '../deploy/seed/seedables';
import { askedFields, declaredSecrets } from '../operate/secrets/secrets';

/** Seeds every declared secret. A field that a person would enter gets `sample-<field>`. */
export async function writeSamples(root: VaultClient, stacks: readonly SynthesizedStack[]): Promise<void> {
  const { waiting, settled } = await findWaiting(root, declaredSecrets(stacks).map(seedableSecret));
  const samples = waiting.map(
    ({ path, fields }) =>
      [path, Object.fromEntries(askedFields(fields).map((name) => [name, `sample-${name}`]))] as const,
  );
  const outcomes = [...settled, ...(await seedWaiting(root, waiting, new Map(samples)))];
  const failed = outcomes.find(({ state }) => state !== 'seeded' && state !== 'existed');
  if (failed) throw new UserError(`${failed.path} got no sample value: ${failed.reason ?? failed.state}`);
}
