import { rmSync } from 'node:fs';
import { resolve } from 'node:path';
import type { App } from 'cdktf';
import { coreParts } from '../../../checks/changes/steps';
import { protectedTypes } from '../../../checks/guardrails/rules/data-survives';
import type { Environment } from '../../../config/environment';
import { suggestion } from '../../../constructs/suggestion';
import { UserError } from '../../../constructs/user-error';
import { vaultResources } from '../../../constructs/vault/internal/kinds/lookup';
import { ciRoleArns } from '../../../stacks/ci';
import { EmptiedStack } from '../../../stacks/emptied-stack';
import { defaultOutdir } from '../../../synth/outdir';
import { readRecord } from '../../../synth/record';
import { synthesizeApp } from '../../../synth/synthesize-app';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { callerIn, hasAssumed } from '../../clients/aws';
import { connectToVault } from '../../clients/vault-connection';
import type { EnvironmentContext, Target } from '../../context';
import { ApplyRecords } from '../../review/plan/apply-records';
import { runStacks } from '../../terraform/run-stacks';
import { storedState } from '../../terraform/state-store';
import { counted, printable, table } from '../../text';
import { requireTerraform } from '../../toolchain/terraform-tool';
import { refuseWithoutAccess } from '../cluster-access';
import { confirmDestruction } from './confirm-destruction';
import { refuseWhileUsed } from './stack-users';
import { objectsOf, type StateObject } from './state-objects';
import { VaultRemoval } from './vault-removal';

interface DestroyStackOptions {
  /** Name of the stack without its environment, such as `tenant-shop`. */
  readonly part: string;
  readonly yes?: boolean;
}

export interface DestroyStackResult {
  readonly outcome: 'not deployed' | 'destroyed';
  readonly stack: string;
  /** Whether the program still has the stack, so that the next apply creates it again. */
  readonly isDeclared: boolean;
  /** Whether the record of addresses has the stack, so that its removal needs an approval. */
  readonly isRecorded: boolean;
}

/**
 * Deletes what one stack has deployed: its leases and tokens, then its objects. It works from the state, so the program does not need to
 * have the stack any more. The state stays in its bucket, without resources.
 */
export async function destroyStack(
  context: EnvironmentContext,
  { part, yes }: DestroyStackOptions,
): Promise<DestroyStackResult> {
  const { project, environment, stacks, io } = context;
  const { name } = environment;
  const full = `${name}-${part}`;
  if (coreParts.includes(part))
    throw new UserError(`'${name}' cannot work without ${full}. To destroy all of it: npx strongroom destroy ${name}`);
  if (yes && !environment.disposable)
    throw new UserError(
      `'${name}' is not disposable, so destroying a stack needs a confirmation. Run this without --yes.`,
    );
  const declared = stacks.find((one) => one.name === full);
  const recorded = Object.keys(readRecord(project.root).environments[name] ?? {});
  await requireTerraform(io);
  const { arn } = await callerIn(context);
  const { state } = await storedState(context, full);
  if (!state && !declared && !recorded.includes(part)) {
    const known = [...new Set([...stacks.map((one) => one.part), ...recorded])].filter(
      (one) => !coreParts.includes(one),
    );
    const others = known.length > 0 ? undefined : 'It has no tenant, and no optional part.';
    throw new UserError(`${name} has no stack '${part}'. ${suggestion(part, known, others)}`);
  }
  const result = { stack: full, isDeclared: declared !== undefined, isRecorded: recorded.includes(part) };
  const objects = objectsOf(state);
  if (objects.length === 0) return { outcome: 'not deployed', ...result };

  await refuseWhileUsed(context, part, objects, stacks);
  const { stack, write } = emptied(context, part, objects, declared);
  refuseWithoutAccess(arn, stacks, [stack]);
  refuseCi(environment, arn, objects);
  const removal = stack.uses('vault') ? await allowedRemoval(context, stack, objects) : undefined;
  write();
  try {
    // A plan shows that the caller can lock the state, and reaches the cluster. Vault may have lost mounts in an interrupted run.
    const outside = objects.filter(({ provider }) => provider !== 'vault').map(({ address }) => `-target=${address}`);
    io.info(`Checking that ${full} can be destroyed`);
    const planned = await runStacks(context, [stack], 'destroy', async (terraform) => {
      await terraform.init(stack);
      await terraform.tryPlan(stack, ...(outside.length > 0 ? outside : ['-refresh=false']));
      return undefined;
    });
    if (!planned) throw new UserError('Nothing was destroyed.');
    io.info(announcement(part, objects));
    if (!yes) await confirmDestruction(context, full);

    await new ApplyRecords(context, stacks).applying(stack, undefined, async () => {
      await removal?.run((line) => io.info(line));
      const done = await runStacks(context, [stack], 'destroy', async (terraform) => {
        await terraform.forget(stack, removal?.deleted.map(({ address }) => address) ?? []);
        await terraform.apply(stack);
        return undefined;
      });
      if (!done) throw new UserError('Not everything was destroyed. Fix the problem, then run the same command again.');
    });
  } finally {
    // Nobody must apply it by mistake.
    rmSync(stack.directory, { recursive: true, force: true });
  }
  return { outcome: 'destroyed', ...result };
}

/** Synthesizes the stack without resources, into a folder that no other command applies. */
function emptied(
  { project, environment }: EnvironmentContext,
  part: string,
  objects: readonly StateObject[],
  declared: SynthesizedStack | undefined,
): { readonly stack: SynthesizedStack; write(): void } {
  const add = (app: App) => {
    const stack = new EmptiedStack(
      app,
      environment,
      part,
      objects.map(({ provider }) => provider),
    );
    // Only the program has the settings of a second provider block.
    for (const { type } of declared?.providers.filter(({ config }) => config['alias']) ?? [])
      stack.addOverride(`provider.${type}`, (declared!.json['provider'] as Record<string, unknown>)[type]);
  };
  const outdir = resolve(defaultOutdir(project.root), '../.strongroom/destroy-stack');
  const { stacks, write } = synthesizeApp([environment], add, outdir);
  return { stack: stacks[0]!, write };
}

function breakGlassOf({ logins }: Environment): string {
  const roles = logins.roleArns['break-glass'] ?? [];
  return roles.length > 0 ? `break-glass (${roles.join(' or ')})` : 'break-glass';
}

/** @throws UserError if the caller is CI, and the stack has something in AWS that its boundary keeps. */
function refuseCi(environment: Environment, caller: string, objects: readonly StateObject[]): void {
  const kept = objects.find(({ provider, type }) => provider === 'aws' && protectedTypes.includes(type));
  const people = environment.logins.roleArns['break-glass'] ?? [];
  const isCi = ciRoleArns(environment).apply.some((arn) => !people.includes(arn) && hasAssumed(caller, arn));
  if (!kept || !isCi) return;
  throw new UserError(
    `Nothing was destroyed. ${caller} is a role of CI, and cannot delete ${kept.address}. Run this as ${breakGlassOf(environment)}.`,
  );
}

/** @throws UserError if the caller is not logged in to Vault, or its token cannot do all steps. */
async function allowedRemoval(
  { environment, identity }: Target,
  stack: SynthesizedStack,
  objects: readonly StateObject[],
): Promise<VaultRemoval> {
  const removal = new VaultRemoval((await connectToVault({ identity, stacks: [stack] })).vault, objects);
  const forbidden = await removal.forbidden();
  if (!forbidden) return removal;
  const restore = /^\w+ (sys|auth)\//.test(forbidden)
    ? ''
    : ` That role has rules only for the engines that the program uses. If you removed this one, restore its tenant, and first run: npx strongroom apply ${environment.name} vault`;
  throw new UserError(
    `Nothing was destroyed. Your token cannot ${forbidden}. Log in to Vault as ${breakGlassOf(environment)}, and run this again.${restore}`,
  );
}

function announcement(part: string, objects: readonly StateObject[]): string {
  const types = [...new Set(objects.map(({ type }) => type))].sort();
  const holders = objects.filter(({ type }) => protectedTypes.includes(type));
  const kept = [
    ...types.flatMap((type) => vaultResources.get(type)?.leavesBehind ?? []),
    ...(part === 'monitoring' ? ['the EBS volume of Prometheus'] : []),
  ];
  const list = (title: string, lines: readonly string[]) =>
    lines.length > 0 ? [`\n${title}`, ...lines.map((line) => `  ${printable(line)}`)] : [];
  return [
    table(
      [`${counted(objects.length, 'resource')} to delete`, ''],
      types.map((type) => [type, objects.filter((one) => one.type === type).length]),
    ),
    ...list('Deleted with all data:', holders.map(({ identity, address }) => identity?.label ?? address).sort()),
    ...(objects.some(({ inVault }) => inVault) ? ['\nIts leases and the tokens of its roles are revoked first.'] : []),
    ...list('Not deleted:', kept),
  ].join('\n');
}
