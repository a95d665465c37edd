import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Construct } from 'constructs';
import type { Tenant } from '../config/tenant';
import { Duration } from '../constructs/vault/duration';
import { KvEngine } from '../constructs/vault/engines/kv-engine';
import { random } from '../constructs/vault/engines/kv-field';
import { Workload } from '../constructs/vault/workload';
import { TenantStack } from '../stacks/tenant-stack';
import { loadProject } from '../synth/load-project';
import { synthesizeApp } from '../synth/synthesize-app';
import type { SynthesizedStack } from '../synth/synthesized-stack';

/** Five workloads. Each reads one secret by its path, and a shared folder by a wildcard. */
function tenant(name: string): Tenant {
  return class extends Construct {
    constructor(scope: Construct) {
      super(scope, name);
      const kv = new KvEngine(this, 'kv', { path: name, maxVersions: 10 });
      const props = { fields: { value: random(64) }, rotation: Duration.days(30) };
      kv.secret('shared/key', props);
      for (const service of ['api', 'web', 'mail', 'jobs', 'search']) {
        const workload = new Workload(this, `${name}-${service}`, { namespace: name, serviceAccount: service });
        kv.secret(`${service}/key`, props).grantRead(workload);
        kv.grantReadBelow(workload, 'shared');
      }
    }
  };
}

/** Synthesizes the stacks of `count` tenants. */
export function wildcardTenants(count: number): readonly SynthesizedStack[] {
  const outdir = mkdtempSync(join(tmpdir(), 'strongroom-bench-'));
  const environment = loadProject().environments.find(({ name }) => name === 'prod')!;
  const { stacks } = synthesizeApp(
    [environment],
    (app) => {
      for (let index = 0; index < count; index += 1)
        new TenantStack(app, environment, `tenant-${index}`, tenant(`team-${index}`));
    },
    outdir,
  );
  rmSync(outdir, { recursive: true });
  return stacks;
}
