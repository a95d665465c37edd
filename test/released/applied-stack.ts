import { emulatedAccount } from '../../bench/emulated-account';
import { projectContext } from '../../cli/context';
import { stateBucket, stateKey } from '../../stacks/names';
import { SynthesizedStack } from '../../synth/synthesized-stack';
import { ApplyRecords } from '../../toolkit/review/plan/apply-records';
import { example } from '../example/project';
import { useAws } from '../servers/moto';
import { Folder } from '../toolkit/review/check/small-project';
import { stackNamed } from '../toolkit/review/plan/plans';

/** A stack with an asset, an output that it reads and a group that it looks up, and a bucket with its state. Releases have recorded digests of these values. */
export async function appliedStack() {
  const environment = example.environments.find(({ name }) => name === 'prod')!;
  const aws = await emulatedAccount(environment.account);
  useAws(aws.url);
  const group = { mode: 'managed', type: 'vault_identity_group', instances: [{ attributes: { name: 'ops', id: 1 } }] };
  const states = { 'prod-vault': { outputs: { issuer: { value: 'a' } }, resources: [group] }, 'prod-shop': {} };
  for (const [name, state] of Object.entries(states)) {
    const path = `/${stateBucket(environment)}/${stateKey(environment, name)}`;
    aws.objects.set(path, { body: Buffer.from(JSON.stringify(state)), version: 'v1' });
  }
  const json = { locals: { group: 'ops', issuer: '${data.terraform_remote_state.vault.outputs.issuer}' } };
  const { root } = new Folder().write({ 'cdk.tf.json': JSON.stringify(json), 'assets/chart/Chart.yaml': 'name: a' });
  const identity = stackNamed('shop', { environment: 'prod', dependencies: ['vault'] });
  const stack = new SynthesizedStack({ ...identity, directory: root }, json);
  return { ...aws, stack, records: new ApplyRecords({ ...projectContext(), environment }, [stack]) };
}
