import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Construct } from 'constructs';
import { accessSummary } from '../checks/access/report';
import { checkStacks } from '../checks/guardrails/check';
import type { Tenant } from '../config/tenant';
import { Duration } from '../constructs/vault/duration';
import { KvEngine } from '../constructs/vault/engines/kv-engine';
import { random, writtenAt } from '../constructs/vault/engines/kv-field';
import { Workload } from '../constructs/vault/workload';
import { addStacks } from '../stacks/environment-stacks';
import { loadProject } from '../synth/load-project';
import { synthesizeApp } from '../synth/synthesize-app';

/** As large as KGC: three secrets, two workloads, twenty rules. */
function tenant(name: string): Tenant {
  return class extends Construct {
    constructor(scope: Construct) {
      super(scope, name);
      const kv = new KvEngine(this, 'kv', { path: name, maxVersions: 10 });
      const secrets = ['api', 'encryption', 'database'].map((secret) =>
        kv.secret(`${secret}-credentials`, {
          fields: { value: random(64), created_at: writtenAt },
          rotation: Duration.days(30),
        }),
      );
      const principals = ['read', 'rotate'].map((does) => {
        const principal = new Workload(this, `${name}-${does}`, {
          namespace: name,
          serviceAccount: does,
          defaultPolicy: false,
        });
        principal.allowOwnToken();
        return principal;
      });
      for (const principal of principals) {
        for (const secret of secrets) {
          secret.grantRead(principal);
          secret.grantReadMetadata(principal);
        }
      }
      for (const secret of secrets) {
        secret.grantRotate(principals[1]!);
        secret.grantDestroy(principals[1]!);
      }
    }
  };
}

/** An environment with as many more tenants as the argument says, synthesized, checked and summed up as `npm start` does. */
const outdir = mkdtempSync(join(tmpdir(), 'strongroom-bench-'));
const project = loadProject();
const environment = project.environments.find(({ name }) => name === 'prod')!;
const { stacks, write } = synthesizeApp(
  [environment],
  (app) => {
    const names = Array.from({ length: Number(process.argv[2]) }, (_, index) => `team-${index}`);
    const tenants = { ...project.tenants, ...Object.fromEntries(names.map((name) => [name, tenant(name)])) };
    addStacks(app, { ...environment, tenants: [...environment.tenants, ...names] }, { ...project, tenants });
  },
  outdir,
);
checkStacks(stacks);
accessSummary(stacks);
write();
rmSync(outdir, { recursive: true });
