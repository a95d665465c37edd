import { DescribeKeyCommand, KMSClient } from '@aws-sdk/client-kms';
import { UserError } from '../../../constructs/user-error';
import { unsealKeyId } from '../../../stacks/names';
import { awsAccess, awsRefusal } from '../../clients/aws';
import type { Content } from '../../clients/content';
import { type VaultClient, VaultRefusal } from '../../clients/vault';
import type { Caller, Target } from '../../context';
import type { Io } from '../../io';
import { poll } from '../../poll';
import { openSnapshot, type SnapshotFacts } from './archive';
import {
  beforeRestore,
  type ClusterIdentity,
  type ListedSnapshot,
  type SnapshotStore,
  type StoredSnapshot,
} from './store';
import { TemporaryFile } from './temporary-file';
import { reported, reporting } from './transfer-progress';

export type SavedSnapshot = SnapshotFacts & ListedSnapshot;

/** Takes a snapshot of Vault, and uploads it. @param suffix Suffix of its name. */
export async function saveSnapshot(
  io: Io,
  vault: VaultClient,
  store: SnapshotStore,
  suffix = '',
): Promise<SavedSnapshot> {
  const archive = await transferSnapshot(io, vault);
  const facts = await openSnapshot(reporting(io, 'Verified:', archive));
  return { ...facts, ...(await store.add(archive, await identityOf(vault), suffix)) };
}

/** Downloads a snapshot from Vault, or restores `archive`. */
export async function transferSnapshot(io: Io, vault: VaultClient, archive?: Content): Promise<Content> {
  const path = 'sys/storage/raft/snapshot';
  const transfer: Promise<Content> = archive
    ? vault.transfer('POST', path, reporting(io, 'Sent to Vault:', archive))
    : vault.stream('GET', path, (chunks) => TemporaryFile.of(reported(io, 'Received from Vault:', chunks)));
  return transfer.catch((error: Error) => {
    if (!(error instanceof VaultRefusal)) throw error;
    const hint = error.status === 403 ? ' The token needs the persona break-glass.' : '';
    throw new UserError(`Vault refuses ${error.message.replace(/\s+/g, ' ').trim()}.${hint}`);
  });
}

async function identityOf(vault: VaultClient): Promise<ClusterIdentity> {
  const { state, clusterId: id, clusterName: name = '' } = await vault.health();
  if (!id) throw new UserError(`Vault at ${vault.address} is ${state}.`);
  return { id, name };
}

interface RestoreProps extends Caller, Target {
  readonly vault: VaultClient;
  readonly snapshot: StoredSnapshot;
  /** Stores a snapshot of the current data. */
  readonly store: SnapshotStore;
  /** Allows a snapshot of another cluster. */
  readonly fromOtherCluster: boolean;
}

/** A restore whose preconditions are met. */
interface RestorePlan extends RestoreProps {
  readonly facts: SnapshotFacts;
  readonly current: ClusterIdentity & { readonly index: number };
  readonly sameCluster: boolean;
  /** Alias of the KMS key that unseals Vault afterwards. */
  readonly sealKey: string;
}

/** Checks everything that a restore depends on. Changes nothing. */
export async function planRestore(props: RestoreProps): Promise<RestorePlan> {
  const { vault, snapshot, io, fromOtherCluster } = props;
  const facts = await openSnapshot(reporting(io, 'Verified:', snapshot.archive));
  const identity = await identityOf(vault);
  const sameCluster = snapshot.cluster?.id === identity.id;
  if (!sameCluster && !fromOtherCluster) {
    throw new UserError(
      `The snapshot ${snapshot.name} is from ${described(snapshot.cluster)}, but Vault here is ${described(identity)}. ` +
        'To restore it anyway, for example after the loss of a cluster, add --from-other-cluster.',
    );
  }
  const sealKey = await checkSealKey(props, facts);
  const { raft_committed_index: index } = await vault.expect('GET', 'sys/leader');
  return { ...props, facts, current: { ...identity, index }, sameCluster, sealKey };
}

/**
 * Checks that the unseal key of an environment can unseal a snapshot. Otherwise Vault would stay sealed after the restore: recovery shares
 * cannot unseal it.
 *
 * @returns the alias of the key, or the ARN of an existing one.
 */
export async function checkSealKey(target: Target, { sealKeys }: SnapshotFacts): Promise<string> {
  const { environment } = target;
  const alias = unsealKeyId(environment, environment.region);
  const kms = new KMSClient(awsAccess(target));
  const { KeyMetadata: key } = await kms.send(new DescribeKeyCommand({ KeyId: alias })).catch((error) => {
    throw awsRefusal(`Cannot read the unseal key ${alias} in ${environment.region}`, error);
  });
  // A replica has the same ID as its primary key, but another region.
  if (!sealKeys.some((arn) => arn.endsWith(`/${key?.KeyId}`))) {
    throw new UserError(
      `The snapshot needs the unseal key ${sealKeys.join(', ') || 'of another seal'}, but Vault here has ${key?.Arn}. ` +
        'Vault would stay sealed. Restore the snapshot where its key exists.',
    );
  }
  if (key?.KeyState === 'Enabled') return alias;
  const deletion = key?.DeletionDate ? ` It will be deleted on ${key.DeletionDate.toISOString().slice(0, 10)}.` : '';
  throw new UserError(
    `The unseal key ${alias} in ${environment.region} is ${key?.KeyState}. Vault would stay sealed.${deletion} Enable the key first.`,
  );
}

export function summaryOf(
  { name, takenAt, cluster }: Omit<StoredSnapshot, 'archive'>,
  facts: SnapshotFacts,
  sealKey: string,
): string {
  return [
    `Snapshot ${name}, taken ${age(takenAt)} ago from ${described(cluster)}.`,
    `  index ${facts.index}, term ${facts.term}, ${facts.size} bytes of data, nodes ${facts.nodes.join(', ')}`,
    `  The checksums are valid. The unseal key ${sealKey} is enabled.`,
  ].join('\n');
}

/** What the user must know before the restore. */
export function warningFor({ snapshot, facts, current, sameCluster }: RestorePlan): string {
  if (!sameCluster) {
    return `You will lose all data of ${described(current)}. Vault will have the data, tokens and recovery shares of the snapshot.`;
  }
  const entries = Math.max(0, current.index - facts.index);
  return (
    `You will lose everything written since ${snapshot.name}: ${entries} Raft log entries, with all new tokens and leases. ` +
    'Vault will not revoke the credentials of these leases.'
  );
}

/**
 * What the user must do after the restore. The snapshot of another cluster has another key for Raft traffic. Running nodes can keep their
 * old key, and then refuse nodes that start later.
 *
 * @see https://github.com/hashicorp/vault/issues/31742
 */
export function nextStep({ sameCluster, environment: { vault } }: RestorePlan): string | undefined {
  if (sameCluster) return undefined;
  const command = `kubectl delete pod -n vault vault-{0..${vault.nodes - 1}}`;
  return `Now restart all ${vault.nodes} nodes at the same time: ${command}. Otherwise, nodes that restart later cannot join.`;
}

export interface Restored {
  /** Name of the snapshot with the previous data. */
  readonly savedAs: string;
  /** Time until Vault was available again. */
  readonly seconds: number;
}

/**
 * Saves the current data of Vault, then replaces it. Does not use Vault's forced restore, which skips the check of the unseal key.
 */
export async function restore({ vault, snapshot, store, io }: RestorePlan): Promise<Restored> {
  const { name: savedAs } = await saveSnapshot(io, vault, store, beforeRestore);
  io.info(`Saved the current data as ${savedAs}`);
  const start = Date.now();
  await transferSnapshot(io, vault, snapshot.archive);
  io.info('Vault has accepted the snapshot. Waiting until it is unsealed and has a leader');
  // Vault seals and unseals itself shortly after its answer, so it must be available for two seconds.
  let since: number | undefined;
  const check = async () => {
    const before = since;
    since = undefined;
    const { clusterId } = await vault.health(2);
    const { leader_address: leader } = await vault.expect('GET', 'sys/leader', { seconds: 2 });
    if (!leader) return 'it has no leader';
    if (snapshot.cluster && clusterId !== snapshot.cluster.id) return 'it still has its previous data';
    since = before ?? Date.now();
    return Date.now() - since >= 2000 ? { since } : 'it was unavailable until now';
  };
  const available = await poll(check, 300, 0.1);
  if (typeof available !== 'string') return { savedAs, seconds: (available.since - start) / 1000 };
  throw new UserError(`Vault is not available after 300 s: ${available}. Its previous data is saved as ${savedAs}.`);
}

/** Reads a secret that the snapshot contains. */
export async function readCanary(vault: VaultClient, path: string): Promise<void> {
  await vault.expect('GET', path).catch((error: Error) => {
    const denied = error instanceof VaultRefusal && error.status === 403;
    const hint = denied ? '. Put a token of the restored Vault into VAULT_TOKEN_RESTORED' : '';
    throw new UserError(`Vault is restored, but the canary cannot be read: ${error.message.trim()}${hint}.`);
  });
}

/** Time since `time`, for example `30 min`. */
export function age(time: Date, now = new Date()): string {
  const minutes = Math.round((now.getTime() - time.getTime()) / 60_000);
  if (minutes < 120) return `${minutes} min`;
  return minutes < 2880 ? `${Math.round(minutes / 60)} h` : `${Math.round(minutes / 1440)} days`;
}

function described(cluster: ClusterIdentity | undefined): string {
  return cluster ? `the cluster '${cluster.name}' (${cluster.id})` : 'an unknown cluster';
}
