import { readValues } from '../../../constructs/platform/values-text';
import { UserError } from '../../../constructs/user-error';
import { releaseName } from '../../../constructs/vault-server/names';
import type { VaultValues } from '../../../constructs/vault-server/vault-values';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { texts } from '../../../synth/terraform-json';
import { logInToCluster } from '../../clients/kubectl';
import type { Target } from '../../context';
import { storedState } from '../../terraform/state-store';
import { Servers } from './servers';
import { resizing, resizingLines } from './size';

/**
 * The stack `cluster` would take nodes from Vault's voters, and `vault-server` would fail at its volumes.
 *
 * @throws UserError if the size of Vault changes in a way that needs `strongroom resize`, and that has not run.
 */
export async function refuseUnprepared(target: Target, wanted: readonly SynthesizedStack[]): Promise<void> {
  const { environment } = target;
  if (!wanted.some(({ part }) => part === 'cluster' || part === 'vault-server')) return;
  if (!(await changesSize(target))) return;
  const servers = new Servers(await logInToCluster(target), () => {}, 0);
  const statefulSet = await servers.statefulSet();
  if (!statefulSet) return;
  const lines = resizingLines(environment.vault, resizing(environment.vault, statefulSet, await servers.claims()));
  if (lines.length === 0) return;
  const reason = `Nothing was applied: the size of Vault changes. First run npx strongroom resize ${environment.name}, which will:`;
  throw new UserError([reason, ...lines].join('\n  '));
}

/** Compares with the state, so that other applies need no kubectl. */
async function changesSize(target: Target): Promise<boolean> {
  const { environment } = target;
  const { state } = await storedState(target, `${environment.name}-vault-server`);
  const release = state?.resources
    .filter(({ type }) => type === 'helm_release')
    .flatMap(({ instances }) => instances)
    .find(({ attributes }) => attributes?.['name'] === releaseName);
  const [values] = texts(release?.attributes?.['values']).flatMap(readValues);
  const server = (values as Partial<VaultValues> | undefined)?.server;
  if (!server) return false;
  const { nodes, dataGiB, auditGiB } = environment.vault;
  return (
    server.ha.replicas !== nodes ||
    server.dataStorage.size !== `${dataGiB}Gi` ||
    server.auditStorage.size !== `${auditGiB}Gi`
  );
}
