import { resolve } from 'node:path';
import { saveCommand as save } from '../../../cli/operate/snapshot';
import { ask } from '../../../cli/terminal/prompt';
import type { Environment } from '../../../config/environment';
import { UserError } from '../../../constructs/user-error';
import { synthesizeDeletable } from '../../../synth/deletable';
import { loadProject } from '../../../synth/load-project';
import { defaultOutdir } from '../../../synth/outdir';
import { environmentNamed } from '../../../synth/synthesize';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { ambient, confirmByTyping } from '../../ambient';
import { callerIn, hasAssumed } from '../../clients/aws';
import { terraformVersion } from '../../clients/terraform';
import { runStacks } from '../../terraform/run-stacks';
import { storedState } from '../../terraform/state-store';
import { table } from '../../text';
import { Deployment } from '../bootstrap/deployment';
import { deletedResources, keptInExistingParts, releaseObjects } from './existing-cluster';
import { type Deployed, day, lockedUntil, logsOf, whatIsKept } from './kept';
import { deleteLoadBalancers, refuseWithoutCluster } from './load-balancers';
import { refuseWhileInUse } from './network-users';

interface DestroyOptions {
  readonly yes?: boolean;
}

/**
 * Deletes everything that an environment has in AWS. What is inside Vault and inside the cluster ends with the cluster. Locked snapshots stay,
 * with the stacks that they need: a later run deletes these. So does the network, while something else uses it.
 */
export async function destroy(name: string, { yes }: DestroyOptions): Promise<void> {
  const environments = loadProject().environments;
  const environment = environmentNamed(environments, name);
  if (yes && !environment.disposable) {
    throw new UserError(
      `'${name}' is not disposable, so its destruction needs a confirmation. Run this without --yes.`,
    );
  }
  await terraformVersion();
  const { arn } = await callerIn(ambient(environment));
  refuseOthers(environment, arn);
  await refuseWhileNeeded(name, environments);

  const { stacks, changed, write } = synthesizeDeletable(environment, folder());
  const bootstrap = new Deployment(
    environment,
    stacks.find(({ part }) => part === 'bootstrap')!,
    resolve(folder(), '..'),
  );
  const deployed = await deployedStacks(environment, stacks);
  const isDeleted = await deletedResources(environment, deployed);
  const inAws = deployed.filter(({ addresses }) => addresses.some(isDeleted));
  if (inAws.length === 0 && !bootstrap.state.readFile()) {
    console.log(`'${name}' is not deployed. There is nothing to destroy.`);
    return;
  }
  const locks = await Promise.all(inAws.map(({ stack }) => lockedUntil(environment, stack)));
  const [last] = locks.filter((until) => until !== undefined).sort((a, b) => Number(b) - Number(a));
  // The states are in the bucket of the stack `bootstrap`.
  const gone = inAws.filter(({ stack }, index) => !locks[index] && !(last && stack.part === 'bootstrap'));
  await refuseWithoutCluster(environment, gone);
  console.error(announcement(environment, gone, last, isDeleted, deployed));
  if (!yes) await confirm(environment, deployed);

  write();
  const network = gone.filter(({ stack }) => stack.part === 'network');
  await destroyStacks(
    environment,
    gone.filter(({ stack }) => !['network', 'bootstrap'].includes(stack.part)),
    changed,
    isDeleted,
  );
  for (const { stack } of network) await refuseWhileInUse(environment, stack.name);
  await destroyStacks(environment, network, changed, isDeleted);
  if (last) {
    console.log(
      `'${name}' is destroyed, except for what is locked. To delete the rest, run this again after ${day(last)}.`,
    );
    return;
  }
  await bootstrap.destroy(changed, (resources) => console.error(`${resources} resources of ${bootstrap.name} deleted`));
  console.log(`'${name}' is destroyed.`);
}

/** @param changed Addresses of the resources that must be applied before they can be deleted. */
async function destroyStacks(
  environment: Environment,
  deployed: readonly Deployed[],
  changed: ReadonlySet<string>,
  isDeleted: (address: string) => boolean,
): Promise<void> {
  const addressesOf = new Map(deployed.map(({ stack, addresses }) => [stack, addresses]));
  const done = await runStacks(ambient(), [...addressesOf.keys()], 'destroy', async (terraform, stack, progress) => {
    const addresses = addressesOf.get(stack)!;
    await deleteLoadBalancers(environment, { stack, addresses });
    await releaseObjects(environment, { stack, addresses });
    await terraform.init(stack);
    const kept = new Set(logsOf(environment, { stack, addresses }));
    const forgotten = addresses.filter((one) => !isDeleted(one) || endsWithBucket.test(one) || kept.has(one));
    const unprotect = addresses.filter((address) => changed.has(address) && !kept.has(address));
    await terraform.destroyProtected(stack, unprotect, progress, forgotten);
    return undefined;
  });
  if (!done) throw new UserError('Not everything was destroyed. Fix the problem, then run the same command again.');
}

/** Folder for the stacks without their protection. */
function folder(): string {
  return resolve(defaultOutdir(), '../.strongroom/destroy');
}

/** @throws UserError if the caller does not have the role that can delete the keys, or, in production, the break-glass role. */
function refuseOthers({ name, production, seal, logins }: Environment, caller: string): void {
  if (!production && !seal.breakGlassRoleArn) return;
  const allowed = seal.breakGlassRoleArn ? [seal.breakGlassRoleArn] : logins.roleArns['break-glass'];
  if (allowed.some((arn) => hasAssumed(caller, arn))) return;
  throw new UserError(`Only ${allowed.join(' or ')} can destroy '${name}'. You are ${caller}.`);
}

/** @throws UserError if another environment needs the replica of this environment's unseal key. */
async function refuseWhileNeeded(name: string, environments: readonly Environment[]): Promise<void> {
  for (const other of environments.filter(({ existing, seal }) => seal.replicaOf === name && !existing.sealKey)) {
    const { bucketExists, state } = await storedState(ambient(other), `${other.name}-bootstrap`);
    if (other.existing.stateBucket ? !state : !bucketExists) continue;
    throw new UserError(
      `'${other.name}' unseals its Vault with a replica of the key of '${name}'. Destroy '${other.name}' first.`,
    );
  }
}

async function deployedStacks(
  environment: Environment,
  stacks: readonly SynthesizedStack[],
): Promise<readonly Deployed[]> {
  const all = stacks.map(async (stack) => {
    const { state } = await storedState(ambient(environment), stack.name);
    const managed = state?.resources.filter(({ mode, instances }) => mode === 'managed' && instances.length > 0) ?? [];
    return { stack, addresses: managed.map(({ type, name }) => `${type}.${name}`) };
  });
  return Promise.all(all);
}

/** S3 deletes it with its bucket. */
const endsWithBucket = /^aws_s3_bucket_object_lock_configuration\./;

function announcement(
  environment: Environment,
  gone: readonly Deployed[],
  locked: Date | undefined,
  isDeleted: (address: string) => boolean,
  deployed: readonly Deployed[],
): string {
  const rows = gone.map(({ stack, addresses }) => [stack.name, addresses.filter(isDeleted).length]);
  const kept = Array.from(whatIsKept(environment, gone), ({ until, what }) => [until, what]);
  const snapshots = locked && [
    day(locked),
    `locked snapshots${environment.backup ? ', backups' : ''} and audit logs, with their buckets and the Terraform states`,
  ];
  const all = [...(snapshots ? [snapshots] : []), ...kept, ...keptInExistingParts(environment, deployed)];
  return [
    table(['destroyed', 'resources'], rows),
    ...(all.length > 0 ? [`\n${table(['kept until', 'what'], all)}`] : []),
  ].join('\n');
}

async function confirm(environment: Environment, deployed: readonly Deployed[]): Promise<void> {
  const { name, account, region } = environment;
  if (!process.stdin.isTTY) throw new UserError('Nothing was destroyed. Run this in a terminal, to confirm it.');
  const hasVault = deployed.some(
    ({ stack, addresses }) => stack.part === 'vault-server' && addresses.some((one) => !one.startsWith('aws_')),
  );
  if (hasVault && (await ask('Take a last snapshot of Vault first? Type yes or no: ')) !== 'no') await save(name, {});
  await confirmByTyping(`Destroy all this in account ${account}, ${region}?`, name, 'destroyed');
}
