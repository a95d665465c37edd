import { environmentNamed } from '../../synth/synthesize';
import type { Context, Target } from '../../toolkit/context';
import { openEnvironment } from '../../toolkit/open-environment';
import { age, summaryOf } from '../../toolkit/operate/snapshot/restore';
import {
  checkCanary,
  listSnapshots,
  type RestoreOptions,
  restoreSnapshot,
  type SnapshotContext,
  type SourceOptions,
  takeSnapshot,
  verifySnapshot,
} from '../../toolkit/operate/snapshot/snapshot';
import { counted, table } from '../../toolkit/text';
import { projectContext } from '../context';

interface Flags extends SourceOptions {
  readonly json?: boolean;
}

interface RestoreFlags extends Omit<RestoreOptions, 'name'> {
  readonly canary?: string;
}

export async function saveCommand(environment: string, { json }: Flags): Promise<void> {
  const saved = await takeSnapshot(vaultContext(environment));
  console.log(json ? JSON.stringify(saved, null, 2) : `Saved as ${saved.name}: ${saved.size} bytes of data`);
}

export async function listCommand(environment: string, { json, ...options }: Flags): Promise<void> {
  const snapshots = await listSnapshots(bucketContext(environment), options);
  const rows = snapshots.map(({ name, takenAt, bytes }) => [name, age(takenAt), bytes]);
  const lines = [
    ...(rows.length > 0 ? [table(['snapshot', 'age', 'bytes'], rows)] : []),
    counted(rows.length, 'snapshot'),
  ];
  console.log(json ? JSON.stringify(snapshots, null, 2) : lines.join('\n'));
}

export async function verifyCommand(environment: string, name: string, { json, ...options }: Flags): Promise<void> {
  const verified = await verifySnapshot(bucketContext(environment), { ...options, name });
  console.log(json ? JSON.stringify(verified, null, 2) : summaryOf(verified, verified, verified.sealKey));
}

export async function restoreCommand(
  environment: string,
  name: string,
  { canary, ...options }: RestoreFlags,
): Promise<void> {
  const context = vaultContext(environment);
  const { savedAs, seconds, nextStep } = await restoreSnapshot(context, { ...options, name });
  console.log(`Vault was available again after ${seconds.toFixed(1)} s. Its previous data is saved as ${savedAs}.`);
  if (nextStep) console.log(nextStep);
  if (!canary) return;
  await checkCanary(context, canary);
  console.log(`The canary ${canary} was read.`);
}

function bucketContext(name: string): Context & Target {
  const context = projectContext();
  return { ...context, environment: environmentNamed(context.project.environments, name) };
}

/** A synthesis takes time and memory, and only provides the address of Vault. */
function vaultContext(name: string): SnapshotContext {
  const context = bucketContext(name);
  return context.identity.variables['VAULT_ADDR'] ? { ...context, stacks: [] } : openEnvironment(context, name);
}
