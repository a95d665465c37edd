import { loadProject } from '../../../synth/load-project';
import { environmentNamed, synthesizeOne } from '../../../synth/synthesize';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { confirmByTyping } from '../../ambient';
import { connect } from '../../clients/vault-connection';
import { requireOwnVault } from '../../own-vault';
import { counted, table } from '../../text';
import { openSnapshot } from './archive';
import {
  age,
  checkSealKey,
  nextStep,
  planRestore,
  readCanary,
  restore as replace,
  saveSnapshot,
  summaryOf,
  warningFor,
} from './restore';
import { SnapshotStore } from './store';
import { reporting } from './transfer-progress';

interface Options {
  readonly from?: string;
  readonly json?: boolean;
}

export async function save(name: string, { json }: Options): Promise<void> {
  const { store } = storeFor(name);
  const { address, vault } = await connect(stacksWithAddress(name));
  console.error(`Saving a snapshot of Vault at ${address} to s3://${store.bucket}/`);
  const saved = await saveSnapshot(vault, store);
  console.log(json ? JSON.stringify(saved, null, 2) : `Saved as ${saved.name}: ${saved.size} bytes of data`);
}

export async function list(name: string, { from, json }: Options): Promise<void> {
  const snapshots = await storeFor(name, from).store.list();
  const rows = snapshots.map(({ name, takenAt, bytes }) => [name, age(takenAt), bytes]);
  const lines = [
    ...(rows.length > 0 ? [table(['snapshot', 'age', 'bytes'], rows)] : []),
    counted(rows.length, 'snapshot'),
  ];
  console.log(json ? JSON.stringify(snapshots, null, 2) : lines.join('\n'));
}

export async function verify(name: string, wanted: string, { from, json }: Options): Promise<void> {
  const { environment, store } = storeFor(name, from);
  console.error(`Downloading ${wanted} from s3://${store.bucket}/`);
  const snapshot = await store.read(wanted);
  const facts = await openSnapshot(reporting('Verified:', snapshot.archive));
  const sealKey = await checkSealKey(environment, facts);
  const report = { ...snapshot, archive: undefined, ...facts, sealKey };
  console.log(json ? JSON.stringify(report, null, 2) : summaryOf(snapshot, facts, sealKey));
}

interface RestoreOptions extends Options {
  readonly fromOtherCluster?: boolean;
  readonly canary?: string;
}

export async function restore(name: string, wanted: string, options: RestoreOptions): Promise<void> {
  const { from, fromOtherCluster = false, canary } = options;
  const { environment, store: source } = storeFor(name, from);
  const stacks = stacksWithAddress(name);
  const { address, vault } = await connect(stacks);
  console.error(`Downloading ${wanted} from s3://${source.bucket}/, to restore it to Vault at ${address}`);
  const snapshot = await source.read(wanted);
  const store = SnapshotStore.of(environment);
  const plan = await planRestore({ environment, vault, snapshot, store, fromOtherCluster });
  console.error(`${summaryOf(snapshot, plan.facts, plan.sealKey)}\n${warningFor(plan)}`);
  await confirmByTyping('Replace all data of Vault?', 'RESTORE', 'changed');
  const { savedAs, seconds } = await replace(plan, (line) => console.error(line));
  console.log(`Vault was available again after ${seconds.toFixed(1)} s. Its previous data is saved as ${savedAs}.`);
  const step = nextStep(plan);
  if (step) console.log(step);
  if (!canary) return;
  const { VAULT_TOKEN_RESTORED: token, ...variables } = process.env;
  const restored = await connect(stacks, { ...variables, ...(token && { VAULT_TOKEN: token }) });
  await readCanary(restored.vault, canary);
  console.log(`The canary ${canary} was read.`);
}

/** A synthesis takes time and memory, and only provides the address of Vault. */
function stacksWithAddress(name: string): readonly SynthesizedStack[] {
  return process.env['VAULT_ADDR'] ? [] : synthesizeOne(name).stacks;
}

function storeFor(name: string, from = name) {
  const environments = loadProject().environments;
  const environment = environmentNamed(environments, name);
  const source = environmentNamed(environments, from);
  for (const one of [environment, source]) requireOwnVault(one, 'Its owner saves and restores its snapshots.');
  return { environment, store: SnapshotStore.of(source, environment) };
}
