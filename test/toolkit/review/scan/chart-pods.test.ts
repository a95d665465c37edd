import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { terraformCommand } from '../../../../synth/terraform-program';
import { workloadsIn } from '../../../../toolkit/review/scan/chart-pods';
import { testUnless } from '../../../conditions';

const manifest = `---
# Source: app/templates/empty.yaml
---
kind: ConfigMap
data:
  example: |
    ---
    kind: Job
---
# Source: app/templates/deployment.yaml
kind: Deployment
metadata:
  name: first
  name: app
spec:
  args: [
  "--quiet"
]
  note: "two
  lines"
---
kind: "CronJob"
`;

const env = { ...process.env, CHECKPOINT_DISABLE: '1', TF_CLI_CONFIG_FILE: '/dev/null' };
const withTerraform = testUnless(
  spawnSync(terraformCommand(), ['version'], { env }).error && 'terraform is not on PATH',
);

withTerraform('the workloads of a chart are read as Helm reads them, with duplicate keys and loose indentation', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'chart-pods-'));
  const configuration = { locals: { manifest }, output: { app: { value: workloadsIn('local.manifest') } } };
  writeFileSync(join(cwd, 'main.tf.json'), JSON.stringify(configuration));
  const terraform = (...args: string[]) => execFileSync(terraformCommand(), args, { cwd, env, encoding: 'utf8' });
  terraform('plan', '-out=plan');
  expect(JSON.parse(terraform('show', '-json', 'plan')).output_changes.app.after).toEqual([
    { kind: 'Deployment', metadata: { name: 'app' }, spec: { args: ['--quiet'], note: 'two lines' } },
    { kind: 'CronJob' },
  ]);
});
