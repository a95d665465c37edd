import { resolve } from 'node:path';
import type { Environment } from '../../../config/environment';
import type { Project } from '../../../config/project';
import { UserError } from '../../../constructs/user-error';
import { synthesizeDeletable } from '../../../synth/deletable';
import { defaultOutdir } from '../../../synth/outdir';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { callerIn, hasAssumed } from '../../clients/aws';
import type { Context, Target } from '../../context';
import { takeSnapshot } from '../../operate/snapshot/snapshot';
import { runStacks } from '../../terraform/run-stacks';
import { storedState } from '../../terraform/state-store';
import { table } from '../../text';
import { requireTerraform } from '../../toolchain/terraform-tool';
import { Deployment } from '../bootstrap/deployment';
import { confirmDestruction } from './confirm-destruction';
import { deletedResources, keptInExistingParts, releaseObjects } from './existing-cluster';
import { type Deployed, day, lockedUntil, logsOf, whatIsKept } from './kept';
import { deleteLoadBalancers, refuseWithoutCluster } from './load-balancers';
import { refuseWhileInUse } from './network-users';

export interface DestroyOptions {
  readonly yes?: boolean;
}

export type DestroyResult =
  | { readonly outcome: 'not deployed' | 'destroyed' }
  /** All is destroyed but the locked objects, and the stacks that they need. */
  | { readonly outcome: 'locked'; readonly lockedUntil: Date };

/**
 * Deletes everything that an environment has in AWS. What is inside Vault and inside the cluster ends with the cluster. Locked snapshots stay,
 * with the stacks that they need: a later run deletes these. So does the network, while something else uses it.
 */
export async function destroy(context: Context & Target, { yes }: DestroyOptions): Promise<DestroyResult> {
  const { project, environment, io } = context;
  const { name } = environment;
  if (yes && !environment.disposable) {
    throw new UserError(
      `'${name}' is not disposable, so its destruction needs a confirmation. Run this without --yes.`,
    );
  }
  await requireTerraform(io);
  const { arn } = await callerIn(context);
  refuseOthers(environment, arn);
  await refuseWhileNeeded(context);

  const { stacks, changed, write } = synthesizeDeletable(project, environment, folder(project));
  const bootstrap = new Deployment(
    context,
    stacks.find(({ part }) => part === 'bootstrap')!,
    resolve(folder(project), '..'),
  );
  const deployed = await deployedStacks(context, stacks);
  const isDeleted = await deletedResources(context, deployed);
  const inAws = deployed.filter(({ addresses }) => addresses.some(isDeleted));
  if (inAws.length === 0 && !bootstrap.state.readFile()) return { outcome: 'not deployed' };
  const locks = await Promise.all(inAws.map(({ stack }) => lockedUntil(context, stack)));
  const [last] = locks.filter((until) => until !== undefined).sort((a, b) => Number(b) - Number(a));
  // The states are in the bucket of the stack `bootstrap`.
  const gone = inAws.filter(({ stack }, index) => !locks[index] && !(last && stack.part === 'bootstrap'));
  await refuseWithoutCluster(context, gone);
  io.info(announcement(environment, gone, last, isDeleted, deployed));
  if (!yes) {
    if (io.isInteractive) await offerSnapshot(context, deployed);
    await confirmDestruction(context, name);
  }

  write();
  const network = gone.filter(({ stack }) => stack.part === 'network');
  await destroyStacks(
    context,
    gone.filter(({ stack }) => !['network', 'bootstrap'].includes(stack.part)),
    changed,
    isDeleted,
  );
  for (const { stack } of network) await refuseWhileInUse(context, stack.name);
  await destroyStacks(context, network, changed, isDeleted);
  if (last) return { outcome: 'locked', lockedUntil: last };
  await bootstrap.destroy(changed, (resources) => io.info(`${resources} resources of ${bootstrap.name} deleted`));
  return { outcome: 'destroyed' };
}

/** @param changed Addresses of the resources that must be applied before they can be deleted. */
async function destroyStacks(
  context: Context & Target,
  deployed: readonly Deployed[],
  changed: ReadonlySet<string>,
  isDeleted: (address: string) => boolean,
): Promise<void> {
  const addressesOf = new Map(deployed.map(({ stack, addresses }) => [stack, addresses]));
  const done = await runStacks(context, [...addressesOf.keys()], 'destroy', async (terraform, stack, progress) => {
    const addresses = addressesOf.get(stack)!;
    await deleteLoadBalancers(context, { stack, addresses });
    await releaseObjects(context, { stack, addresses });
    await terraform.init(stack);
    const kept = new Set(logsOf(context.environment, { stack, addresses }));
    const forgotten = addresses.filter((one) => !isDeleted(one) || endsWithBucket.test(one) || kept.has(one));
    const unprotect = addresses.filter((address) => changed.has(address) && !kept.has(address));
    await terraform.destroyProtected(stack, unprotect, progress, forgotten);
    return undefined;
  });
  if (!done) throw new UserError('Not everything was destroyed. Fix the problem, then run the same command again.');
}

/** Folder for the stacks without their protection. */
function folder({ root }: Project): string {
  return resolve(defaultOutdir(root), '../.strongroom/destroy');
}

/** @throws UserError if the caller does not have the role that can delete the keys, or, in production, the break-glass role. */
function refuseOthers({ name, production, seal, logins }: Environment, caller: string): void {
  if (!production && !seal.breakGlassRoleArn) return;
  const allowed = seal.breakGlassRoleArn ? [seal.breakGlassRoleArn] : logins.roleArns['break-glass'];
  if (allowed.some((arn) => hasAssumed(caller, arn))) return;
  throw new UserError(`Only ${allowed.join(' or ')} can destroy '${name}'. You are ${caller}.`);
}

/** @throws UserError if another environment needs the replica of this environment's unseal key. */
async function refuseWhileNeeded({ project, identity, environment: { name } }: Context & Target): Promise<void> {
  for (const other of project.environments.filter(
    ({ existing, seal }) => seal.replicaOf === name && !existing.sealKey,
  )) {
    const { bucketExists, state } = await storedState({ environment: other, identity }, `${other.name}-bootstrap`);
    if (other.existing.stateBucket ? !state : !bucketExists) continue;
    throw new UserError(
      `'${other.name}' unseals its Vault with a replica of the key of '${name}'. Destroy '${other.name}' first.`,
    );
  }
}

async function deployedStacks(target: Target, stacks: readonly SynthesizedStack[]): Promise<readonly Deployed[]> {
  const all = stacks.map(async (stack) => {
    const { state } = await storedState(target, stack.name);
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

async function offerSnapshot(context: Context & Target, deployed: readonly Deployed[]): Promise<void> {
  const hasVault = deployed.some(
    ({ stack, addresses }) => stack.part === 'vault-server' && addresses.some((one) => !one.startsWith('aws_')),
  );
  if (!hasVault || (await context.io.ask('Take a last snapshot of Vault first? Type yes or no: ')) === 'no') return;
  const { name, size } = await takeSnapshot({ ...context, stacks: deployed.map(({ stack }) => stack) });
  context.io.print(`Saved as ${name}: ${size} bytes of data`);
}
