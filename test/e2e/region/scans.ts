import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { GetObjectCommand, ListObjectVersionsCommand, S3Client } from '@aws-sdk/client-s3';
import type { ListrTask } from 'listr2';
import { regionFolder } from '../../../region/namespaces';
import { stateBucket } from '../../../stacks/names';
import { declaredSecrets, readStatus } from '../../../toolkit/operate/secrets/secrets';
import { awsAccess } from '../../context';
import { findNoSecret } from '../leaks';
import type { Results } from '../results';
import { runFolder } from '../run-folder';
import type { RegionRun } from './region-run';

/** Searches everything that the region has written, before it is deleted. */
export function scans(run: RegionRun, results: Results): ListrTask[] {
  return [
    results.check(
      'no token, password, key or value is in the states, plans, logs and volumes of the region',
      async () => {
        const states = await saveStates(run, join(regionFolder, 'states'));
        const databases = readdirSync('/run').flatMap((name) =>
          name.startsWith('strongroom-') ? join('/run', name) : [],
        );
        // Container images are not searched: they are older than the secrets.
        const secrets = [...run.secrets, ...ofDeployment(run), ...(await valuesInVault(run))];
        const found = await findNoSecret(secrets, [regionFolder, runFolder, ...databases], ['containerd']);
        return `${found}, ${states} versions of states`;
      },
    ),
  ];
}

/** The password of Redis is in Terraform's state, but no longer valid (constructs/vault/engines/database-throw-away-password.ts). */
function ofDeployment({ databases, deployment, region }: RegionRun): readonly string[] {
  const postgres = databases.connections.filter(({ kind }) => kind === 'postgresql');
  const passwords = postgres.map((connection) => databases.firstUser(connection).password);
  return [deployment.variables['VAULT_TOKEN']!, region.identityProvider.client.secret, ...passwords];
}

/** Reads all values that somebody has entered, or Vault has generated. */
export async function valuesInVault(run: RegionRun): Promise<readonly string[]> {
  const vault = await run.connect(run.root.token);
  const found: string[] = [];
  for (const secret of declaredSecrets(run.stacks)) {
    const { fields } = await readStatus(vault, secret);
    const { data } = (await vault.expect('GET', `${secret.mount}/data/${secret.name}`)).data;
    const names = Object.keys(fields).filter((name) => /^(asked|random)/.test(fields[name]!));
    found.push(...names.map((name) => data[name]));
  }
  return found;
}

/** Writes all versions of all Terraform states into `folder`. @returns their number. */
async function saveStates({ environment }: RegionRun, folder: string): Promise<number> {
  mkdirSync(folder, { recursive: true });
  const s3 = new S3Client(awsAccess(environment));
  const Bucket = stateBucket(environment);
  const { Versions = [] } = await s3.send(new ListObjectVersionsCommand({ Bucket }));
  for (const [index, { Key, VersionId }] of Versions.entries()) {
    const { Body } = await s3.send(new GetObjectCommand({ Bucket, Key, VersionId }));
    writeFileSync(join(folder, String(index)), await Body!.transformToByteArray());
  }
  return Versions.length;
}
