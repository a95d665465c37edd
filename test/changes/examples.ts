import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Tenant } from '../../config/tenant';
import { TenantStack } from '../../stacks/tenant-stack';
import { SynthesizedStack } from '../../synth/synthesized-stack';
import { Skip } from '../e2e/results';
import { Clients } from './clients';
import { contentsOf } from './contents';
import type { Lab } from './lab/lab';
import { environment, programIn } from './program';

const folder = join(__dirname, '../../examples');

export const exampleFiles: readonly string[] = readdirSync(folder).filter((file) => file.endsWith('.ts'));

/** Applies an example to a new Vault, and uses what it declares. Only the hosts and accounts of its databases are replaced. */
export async function applyExample(lab: Lab, file: string): Promise<string> {
  const { host, ca } = lab.at;
  const [Example] = Object.values<Tenant>(require(join(folder, file)));
  const databases = { 'parcels-carts': { host, ca } };
  const { stack, mounts } = programIn(
    (app) => new TenantStack(app, { ...environment, databases }, 'parcels', Example!),
  );
  const json = JSON.stringify(stack.json)
    .replace(/(postgres|mysql)\.parcels\.[a-z.]+/g, host)
    .replace(/("username":"\w+)"/g, '$1_own"');
  for (const [block, server] of [
    ['"mysql":', 'MariaDB'],
    ['"redis":', 'Redis'],
  ] as const) {
    const missing = json.includes(block) && lab.databases.missing.get(server);
    if (missing) throw new Skip(`${file} needs ${server}: ${missing}`);
  }
  await lab.withVault('example', async (deployment) => {
    await deployment.vault.call('POST', 'sys/auth/kubernetes', { type: 'kubernetes' });
    await deployment.converge({ stack: new SynthesizedStack(stack, JSON.parse(json)), mounts });
    assert.deepEqual(await new Clients(deployment).use(await contentsOf(deployment)), []);
  });
  return `${stack.allResources().filter(({ type }) => type.startsWith('vault_')).length} resources`;
}
