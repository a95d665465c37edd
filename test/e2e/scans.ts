import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { dump } from 'js-yaml';
import { providers } from '../../config/versions';
import { synthesize } from '../../synth/synthesize';
import { SynthesizedStack } from '../../synth/synthesized-stack';
import type { Block } from '../../synth/terraform-json';
import { scans as pipelineScans } from '../../toolkit/review/scan/scans';
import type { Written } from '../../toolkit/review/scan/written';
import { testContext } from '../context';
import { sampleOf } from '../sample';
import type { Results } from './results';
import { runFolder } from './run-folder';

/** The scans of a pipeline accept the stacks of the example project, and each finds a planted fault. */
export async function checkScans(results: Results): Promise<void> {
  const { stacks, outdir, write } = synthesize({ outdir: join(runFolder, 'all.out') });
  write();
  await results.run([
    ...Object.entries(pipelineScans).map(([name, { title, run: scan }]) =>
      results.check(`scan: ${title}`, (say) =>
        scan({ context: testContext(), outdir, stacks: stacksFor(name, stacks), repository: '.' }, say),
      ),
    ),
    ...Object.entries(plantedFaults).map(([name, { plant, finding }]) =>
      results.check(`scan: ${name} finds a planted fault`, async (say) => {
        const scan = pipelineScans[name as keyof typeof plantedFaults];
        const found = await scan
          .run(plant(join(runFolder, 'planted', name), stacks), say)
          .catch((error: Error) => error);
        if (found instanceof Error && finding.test(found.message)) return undefined;
        throw found instanceof Error ? found : new Error(`it found nothing in ${found}`);
      }),
    ),
  ]);
}

/** Terraform takes seconds for each stack and chart, so its scans get only `prod`. */
function stacksFor(scan: string, stacks: readonly SynthesizedStack[]): readonly SynthesizedStack[] {
  const ofProd = stacks.filter(({ environment }) => environment.name === 'prod');
  if (scan === 'terraform') return sampleOf('stacks that Terraform validates', ofProd, 5, ({ name }) => name);
  return scan === 'pods' ? ofProd : stacks;
}

const aws = { source: 'hashicorp/aws', version: providers.aws };
const helm = { source: 'hashicorp/helm', version: providers.helm };
/** Prints the resources in its values. */
const chart = resolve('constructs/platform/custom-resources-chart');
const fromAnywhere = { from_port: 22, to_port: 22, protocol: 'tcp', cidr_blocks: ['0.0.0.0/0'] };
const openGroup = { aws_security_group: { planted: { name: 'planted', ingress: [fromAnywhere] } } };

/** One mistake for each scan, and what the scan says about it. */
const plantedFaults = {
  terraform: {
    plant: (folder) => plantedStack(folder, { aws_s3_bucket: { planted: { buckett: 'misspelled' } } }),
    finding: /"buckett"/,
  },
  trivy: { plant: (folder) => plantedStack(folder, openGroup), finding: /AWS-0107/ },
  checkov: { plant: (folder) => plantedStack(folder, openGroup), finding: /CKV_AWS_24 / },
  kubeconform: {
    plant: (folder) => {
      const certificate = { apiVersion: 'cert-manager.io/v1', kind: 'Certificate', metadata: { name: 'planted' } };
      const values = dump({ resources: [{ ...certificate, spec: { secretNamee: 'misspelled' } }] });
      return plantedStack(folder, { helm_release: { planted: { name: 'planted', values: [values] } } });
    },
    finding: /secretNamee/,
  },
  gator: {
    plant: (folder, stacks) => {
      const misspelled = JSON.stringify(rules(stacks)).replace('spec.?externalIPs', 'spec.?externalIp');
      return plantedStack(folder, { helm_release: JSON.parse(misspelled) });
    },
    finding: /^dev-planted: capturing: admitted$/,
  },
  pods: {
    plant: (folder, stacks) => {
      const template = { spec: { containers: [{ name: 'planted', image: 'docker.io/hashicorp/vault:2.0.4' }] } };
      const job = { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'planted' }, spec: { template } };
      const planted = { name: 'planted', namespace: 'shop', chart, values: [dump({ resources: [job] })] };
      return plantedStack(folder, { helm_release: { ...rules(stacks), planted } }, { helm });
    },
    finding: /^dev: Job-planted: planted: Set resources/,
  },
  images: {
    plant: (folder) =>
      plantedStack(folder, { kubernetes_pod: { planted: { image: 'docker.io/library/alpine:3.10.0' } } }),
    finding: /CVE-\d+/,
  },
  shellcheck: {
    plant: (folder) => plantedStack(folder, { kubernetes_pod: { planted: { args: ['cd /tmp\nrm -r $old\n'] } } }),
    finding: /SC2086/,
  },
  workflows: {
    plant: (folder) => {
      const steps = [{ run: 'echo ${{ github.event.pull_request.title }}' }];
      const jobs = { planted: { 'runs-on': 'ubuntu-24.04', steps } };
      mkdirSync(join(folder, '.github/workflows'), { recursive: true });
      writeFileSync(join(folder, '.github/workflows/planted.yml'), dump({ on: 'pull_request', jobs }));
      return { ...plantedStack(folder, {}), repository: folder };
    },
    finding: /potentially untrusted/,
  },
} satisfies Record<
  keyof typeof pipelineScans,
  { readonly plant: (folder: string, stacks: readonly SynthesizedStack[]) => Written; readonly finding: RegExp }
>;

/** The releases with Gatekeeper's rules in production. */
function rules(stacks: readonly SynthesizedStack[]): Block {
  const releases = stacks
    .find(({ name }) => name === 'prod-admission')!
    .resources('helm_release')
    .filter(({ config }) => String(config['name']).startsWith('constraint'));
  return Object.fromEntries(releases.map(({ config }) => [config['name'], { ...config, chart }]));
}

function plantedStack(outdir: string, resource: Block, required_providers: Block = { aws }): Written {
  const directory = join(outdir, 'stacks/dev-planted');
  const json = {
    terraform: { required_providers },
    provider: { aws: [{ region: 'eu-central-1' }] },
    resource,
  };
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, 'cdk.tf.json'), JSON.stringify(json));
  const environment = { name: 'dev', account: '111122223333', disposable: false, production: false };
  const stack = new SynthesizedStack({ name: 'dev-planted', environment, dependencies: [], directory }, json);
  return { context: testContext(), outdir, stacks: [stack], repository: '.' };
}
