import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Entry } from '../../scripts/api/entry';
import { metadata, vaultStub } from '../cli/vault-stub';
import { snapshotStoreStub } from '../servers/aws-stub';
import { awsVariables } from '../servers/moto';
import { sealKey } from '../toolkit/operate/snapshot/sample-archive';
import { listPath } from './lists';

const policies = {
  'good.hcl': 'path "a/*" { capabilities = ["read", "update"] }\npath "a/b" { capabilities = ["read"] }\n',
  'doubtful.hcl': 'path "a/*/b" { capabilities = ["read"] }\n',
};

/** Standard input of the commands that read it. */
export const inputs: Readonly<Record<string, string>> = {
  'acl decide': `${JSON.stringify({ policies: [policies['good.hcl']], path: 'a/b', op: 'read' })}\n{}\n`,
};

/** Command lines whose exit code and JSON are recorded. `$FILES` is a folder with the policies. */
export const commands: readonly string[] = [
  '--help',
  '--version',
  'nonsense',
  'synth --env nowhere',
  'access --env local --json',
  'access --env local --path ecommerce/data/payment-service/api-keys --json',
  'list environments --json',
  'list objects dr',
  'list images local',
  'list charts local',
  'list connections local',
  'acl can --policy $FILES/good.hcl --path a/b --op read --json',
  'acl can --policy $FILES/good.hcl --path a/b --op update --json',
  'acl can --policy $FILES/missing.hcl --path a/b --op read',
  'acl decide',
  'acl lint $FILES/doubtful.hcl --json',
  'snapshot list prod --json',
  'snapshot verify prod --json',
  'snapshot verify prod 20261121_010000',
  'rotation local --json',
  'seed local --dry-run --json',
];

/** Starts stubs of S3, KMS and Vault. There is one whole and one damaged snapshot, and all secrets are overdue. */
export async function startSurroundings() {
  const files = mkdtempSync(join(tmpdir(), 'released-'));
  for (const [name, text] of Object.entries(policies)) writeFileSync(join(files, name), text);
  const aws = await snapshotStoreStub();
  const body = readFileSync(listPath('snapshot.tar.gz'));
  const headers = { 'x-amz-meta-cluster-id': 'c1', 'x-amz-meta-cluster-name': 'vault-prod' };
  aws.aws.key = { KeyId: sealKey.split('/')[1]!, KeyState: 'Enabled' };
  aws.aws.objects.set('prod/20261122_010000/vault-raft.snap', { body, headers });
  aws.aws.objects.set('prod/20261121_010000/vault-raft.snap', { body: body.subarray(0, 200), headers });
  const vault = await vaultStub(({ line }) => {
    if (line.includes('/metadata/')) return metadata({ fields: 'key=asked', class: 'high', rotation_days: '30' }, 31);
    return /^GET (sys\/health|auth\/token\/lookup-self)/.test(line) ? { data: {} } : undefined;
  });
  return {
    argumentsOf: (command: string) => command.split(' ').map((word) => word.replace('$FILES', files)),
    variables: {
      ...awsVariables(aws.address),
      VAULT_ADDR: vault.address,
      VAULT_TOKEN: 'token-of-the-stub',
      CDKTF_OUTDIR: join(files, 'cdktf.out'),
    },
    stop: () => Promise.all([aws.stop(), vault.stop()]),
  };
}

/** Returns the exit code of a run, and path and kind of each field in its JSON. */
export function outcomeOf(command: string, { status, stdout }: { status: number | null; stdout: string }): Entry {
  const texts = command in inputs ? stdout.trim().split('\n') : /--json|list objects/.test(command) ? [stdout] : [];
  const fields = new Set(texts.flatMap((text) => fieldsOf(JSON.parse(text), '')));
  const children = [`exits with ${status}`, ...[...fields].sort()].map((name) => ({ name, children: [] }));
  return { name: command, children };
}

function fieldsOf(value: unknown, path: string): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => fieldsOf(item, `${path}[]`));
  if (typeof value !== 'object' || value === null) return [`${path} ${value === null ? 'null' : typeof value}`];
  // The fields of Kubernetes objects are not those of a command.
  if (path === '.items[]') return [`${path} object`];
  return Object.entries(value).flatMap(([key, field]) => fieldsOf(field, `${path}.${key}`));
}
