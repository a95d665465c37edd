import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { regionFolder } from '../../../region/namespaces';
import { platform } from '../../../stacks/names';
import type { AuditDevice } from '../../servers/vault-config';

interface Cluster {
  vaultPod(isLeader: boolean): Promise<string>;
  kubectl(...args: string[]): Promise<string>;
}

/** Returns what an audit device has written on the leader. */
export async function auditLogOf(run: Cluster, { options }: AuditDevice): Promise<string> {
  const leader = await run.vaultPod(true);
  if (options.file_path === 'stdout') return containerLog(leader);
  // Closed logs move from here to uploaded/. The newest is read first, so that none is missed.
  const script = 'cd "$(dirname "$0")"; cat *.log; zcat audit-*.gz uploaded/*; true';
  const pod = [`--namespace=${platform.vaultNamespace}`, '--container=vault', leader];
  return run.kubectl('exec', ...pod, '--', 'sh', '-c', script, options.file_path);
}

/** `kubectl logs` has only the newest file, and the kubelet starts a new one every 10 MiB. */
function containerLog(pod: string): string {
  const folders = readdirSync(join(regionFolder, 'nodes'))
    .map((node) => join(regionFolder, 'nodes', node, 'var/log/pods'))
    .filter(existsSync)
    .flatMap((logs) => readdirSync(logs).map((entry) => join(logs, entry, 'vault')))
    .filter((folder) => folder.includes(`/${platform.vaultNamespace}_${pod}_`));
  const files = folders.flatMap((folder) => readdirSync(folder).map((file) => join(folder, file)));
  const texts = files.map((file) => String(file.endsWith('.gz') ? gunzipSync(readFileSync(file)) : readFileSync(file)));
  const audited = texts.join('').replace(/^\S+ stderr .*\n/gm, '');
  // `<time> stdout P <text>` continues on the next line.
  return audited.replace(/^\S+ stdout ([PF]) (.*)\n/gm, (_, kind, text) => (kind === 'P' ? text : `${text}\n`));
}
