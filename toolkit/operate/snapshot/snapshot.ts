import { environmentNamed } from '../../../synth/synthesize';
import { connectToVault, type VaultTarget } from '../../clients/vault-connection';
import { confirm } from '../../confirm';
import type { Context, Target } from '../../context';
import { requireOwnVault } from '../../own-vault';
import { openSnapshot, type SnapshotFacts } from './archive';
import {
  checkSealKey,
  nextStep,
  planRestore,
  type Restored,
  readCanary,
  restore,
  type SavedSnapshot,
  saveSnapshot,
  summaryOf,
  warningFor,
} from './restore';
import { type ListedSnapshot, SnapshotStore, type StoredSnapshot } from './store';
import { reporting } from './transfer-progress';

/** Needs no synthesis: the stacks can be empty if VAULT_ADDR is set. */
export type SnapshotContext = Context & Target & VaultTarget;

export interface SourceOptions {
  /** Name of the environment whose snapshots are read. @default - the environment of the context */
  readonly from?: string;
}

interface SnapshotOptions extends SourceOptions {
  /** Name of a snapshot, or `latest`. */
  readonly name: string;
}

export interface RestoreOptions extends SnapshotOptions {
  readonly fromOtherCluster?: boolean;
}

export interface VerifiedSnapshot extends Omit<StoredSnapshot, 'archive'>, SnapshotFacts {
  /** The result is printed as JSON, so it must not have the data. */
  readonly archive?: never;
  /** Alias or ARN of the KMS key that unseals it. */
  readonly sealKey: string;
}

export interface RestoreResult extends Restored {
  /** What the user must do now, after a restore from another cluster. */
  readonly nextStep: string | undefined;
}

export async function takeSnapshot(context: SnapshotContext): Promise<SavedSnapshot> {
  const store = storeFor(context);
  const { address, vault } = await connectToVault(context);
  context.io.info(`Saving a snapshot of Vault at ${address} to s3://${store.bucket}/`);
  return saveSnapshot(context.io, vault, store);
}

/** Newest first. */
export async function listSnapshots(
  context: Context & Target,
  { from }: SourceOptions,
): Promise<readonly ListedSnapshot[]> {
  return storeFor(context, from).list();
}

/** Checks the checksums of a snapshot, and that the environment can unseal it. */
export async function verifySnapshot(
  context: Context & Target,
  { name, from }: SnapshotOptions,
): Promise<VerifiedSnapshot> {
  const store = storeFor(context, from);
  context.io.info(`Downloading ${name} from s3://${store.bucket}/`);
  const { archive, ...snapshot } = await store.read(name);
  const facts = await openSnapshot(reporting(context.io, 'Verified:', archive));
  return { ...snapshot, ...facts, sealKey: await checkSealKey(context, facts) };
}

/** Replaces all data of Vault, after a confirmation. A pipe can give the confirmation, because no option skips it. */
export async function restoreSnapshot(context: SnapshotContext, options: RestoreOptions): Promise<RestoreResult> {
  const { io } = context;
  const { name, from, fromOtherCluster = false } = options;
  const source = storeFor(context, from);
  const { address, vault } = await connectToVault(context);
  io.info(`Downloading ${name} from s3://${source.bucket}/, to restore it to Vault at ${address}`);
  const snapshot = await source.read(name);
  const plan = await planRestore({ ...context, vault, snapshot, store: storeFor(context), fromOtherCluster });
  io.info(`${summaryOf(snapshot, plan.facts, plan.sealKey)}\n${warningFor(plan)}`);
  await confirm(io, { question: 'Replace all data of Vault?', word: 'RESTORE', action: 'changed' });
  return { ...(await restore(plan)), nextStep: nextStep(plan) };
}

/** Reads a secret after a restore, with VAULT_TOKEN_RESTORED if that is set. */
export async function checkCanary({ identity, stacks }: VaultTarget, path: string): Promise<void> {
  const { VAULT_TOKEN_RESTORED: token } = identity.variables;
  const { vault } = await connectToVault({
    identity: token ? identity.with({ VAULT_TOKEN: token }) : identity,
    stacks,
  });
  await readCanary(vault, path);
}

function storeFor(context: Context & Target, from?: string): SnapshotStore {
  const source = from === undefined ? context.environment : environmentNamed(context.project.environments, from);
  for (const environment of [context.environment, source]) {
    requireOwnVault(environment, 'Its owner saves and restores its snapshots.');
  }
  return SnapshotStore.of(context, source);
}
