import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { regionFolder } from '../../../region/namespaces';
import { vaultClient } from '../../../region/workload';
import { platform } from '../../../stacks/names';
import { poll } from '../../../toolkit/poll';
import type { RegionRun } from './region-run';

const NAME = 'test-writer';

/** Writes one number after the other, and repeats what fails, as clients should. It logs what Vault has acknowledged, with the time. */
const script = `export VAULT_CLIENT_TIMEOUT=5 VAULT_MAX_RETRIES=0
number=$(cat /log/acknowledged 2> /dev/null | wc -l)
while true; do
  number=$((number + 1))
  until vault write "$SECRET/$number" value=$number > /dev/null; do sleep 0.2; done
  echo "$number $(date +%s)" >> /log/acknowledged
done`;

/**
 * Does `work` while a pod writes to Vault. Resolves when it can write again.
 *
 * @param work Can list the writes that Vault has acknowledged.
 * @returns what the pod noticed.
 * @throws Error if an acknowledged write is lost, or Vault does not accept writes again.
 */
export async function whileWriting(
  run: RegionRun,
  work: (acknowledged: () => readonly Write[]) => Promise<unknown>,
): Promise<string> {
  const { region, root } = run;
  const mount = `${NAME}-${Date.now()}`;
  await allowWrites(run, mount);
  await region.kubectl(['apply', '-f', '-'], deployment(mount, run.vaultCa));
  try {
    const claim = ['get', 'persistentvolumeclaim', NAME, `--namespace=${NAME}`, '--output=jsonpath={.metadata.uid}'];
    const log = join(regionFolder, 'volumes', await region.kubectl(claim), 'acknowledged');
    const acknowledged = () => writesIn(log);
    await moreThan(0, acknowledged);
    await work(acknowledged);
    const written = await moreThan(acknowledged().length, acknowledged);
    const kept = new Set((await root.expect('LIST', mount)).data.keys);
    const lost = written.filter(({ number }) => !kept.has(number));
    if (lost.length > 0) throw new Error(`${lost.length} of ${written.length} acknowledged writes are lost`);
    const pauses = written.slice(1).map(({ seconds }, index) => seconds - written[index]!.seconds);
    return `${written.length} writes, none lost, longest pause ${Math.max(...pauses)} s`;
  } finally {
    await region.kubectl(['delete', 'namespace', NAME]);
    await root.expect('DELETE', `sys/mounts/${mount}`);
  }
}

interface Write {
  readonly number: string;
  /** Since 1970. */
  readonly seconds: number;
}

/** Reads the volume of the pod, which is a folder of this machine. */
function writesIn(log: string): readonly Write[] {
  if (!existsSync(log)) return [];
  const lines = readFileSync(log, 'utf8').matchAll(/^(\d+) (\d+)$/gm);
  return [...lines].map(([, number = '', seconds]) => ({ number, seconds: Number(seconds) }));
}

async function moreThan(count: number, acknowledged: () => readonly Write[]): Promise<readonly Write[]> {
  const writes = await poll(async () => {
    const all = acknowledged();
    return all.length > count ? all : `Vault acknowledges no write after the first ${count}`;
  }, 900);
  if (typeof writes === 'string') throw new Error(writes);
  return writes;
}

async function allowWrites({ root }: RegionRun, mount: string): Promise<void> {
  await root.write(`sys/mounts/${mount}`, { type: 'kv' });
  await root.write(`sys/policies/acl/${NAME}`, { policy: `path "${mount}/*" { capabilities = ["create", "update"] }` });
  await root.write(`auth/kubernetes/role/${NAME}`, {
    bound_service_account_names: [NAME],
    bound_service_account_namespaces: [NAME],
    audience: 'vault',
    token_policies: [NAME],
    token_ttl: '2h',
  });
}

function deployment(mount: string, ca: string): string {
  const login = { audience: 'vault', login: 'auth/kubernetes/login', role: NAME };
  const { objects, spec } = vaultClient({ namespace: NAME, serviceAccount: NAME, ...login, secret: mount }, script, ca);
  const [client] = spec.containers;
  const pod = {
    ...spec,
    terminationGracePeriodSeconds: 0,
    securityContext: { fsGroup: 1000 },
    containers: [{ ...client, volumeMounts: [...client!.volumeMounts, { name: 'log', mountPath: '/log' }] }],
    volumes: [...spec.volumes, { name: 'log', persistentVolumeClaim: { claimName: NAME } }],
  };
  const metadata = { name: NAME, namespace: NAME };
  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata,
    spec: {
      accessModes: ['ReadWriteOnce'],
      storageClassName: platform.storageClass,
      resources: { requests: { storage: '1Gi' } },
    },
  };
  const labels = { app: NAME };
  const template = { metadata: { labels }, spec: pod };
  const writer = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata,
    spec: { selector: { matchLabels: labels }, template },
  };
  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...objects, claim, writer] });
}
