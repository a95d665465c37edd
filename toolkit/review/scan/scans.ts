import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { dump } from 'js-yaml';
import { settings } from '../../../checks/guardrails/rules/helm-values';
import { nativeSyntax } from '../../../checks/scans/native-syntax';
import { kubernetesVersions } from '../../../config/versions';
import { UserError } from '../../../constructs/user-error';
import { argoApplications, customResources } from '../../../synth/custom-resources';
import { Terraform } from '../../clients/terraform';
import type { Status } from '../../io';
import { logFolderOf, pathIn } from '../../paths';
import { LeftOut } from '../../steps';
import { findTerraform } from '../../toolchain/terraform-tool';
import { checkPods, checkRules } from './admission';
import { scanImages } from './images';
import { needsDownload, runTool } from './run-tool';
import { findActionlint, findCheckov, findKubeconform, findShellCheck, findTrivy, findZizmor } from './scanners';
import type { Written } from './written';

interface Scan {
  /** What is true if the scan has no findings. */
  readonly title: string;
  /** @returns what was scanned. */
  run(written: Written, say: Status): Promise<string>;
}

/** Those of a pipeline, by their names on the command line. */
export const scans = {
  terraform: { title: 'Terraform accepts every stack', run: validateStacks },
  trivy: { title: 'Trivy finds no serious misconfiguration', run: scanConfiguration },
  checkov: { title: 'Checkov accepts every stack', run: runCheckov },
  kubeconform: { title: 'custom resources match the schemas of their definitions', run: checkCustomResources },
  gator: { title: 'Gatekeeper refuses what breaks a rule, and admits everything else', run: checkRules },
  pods: { title: 'Gatekeeper admits the pods of every chart', run: checkPods },
  images: { title: 'images have no serious vulnerability with a fix', run: scanImages },
  shellcheck: { title: 'ShellCheck accepts every script', run: checkScripts },
  workflows: { title: 'actionlint and zizmor accept every workflow', run: checkWorkflows },
} satisfies Readonly<Record<string, Scan>>;

async function validateStacks({ context, stacks }: Written, say: Status): Promise<string> {
  const found = await findTerraform();
  if ('sentence' in found) throw new LeftOut(found.sentence);
  const terraform = new Terraform({}, logFolderOf(context.project));
  const missing: string[] = [];
  for (const [index, stack] of stacks.entries()) {
    say(`${index} of ${stacks.length} stacks`);
    await terraform.validate(stack).catch((error: Error) => {
      if (!needsDownload(String(error.cause))) throw error;
      missing.push(stack.name);
    });
  }
  if (missing.length > 0) {
    throw new LeftOut(`the providers of ${missing.length} of ${stacks.length} stacks cannot be downloaded`);
  }
  return `${stacks.length} stacks`;
}

const serious = ['--quiet', '--severity', 'HIGH,CRITICAL', '--exit-code', '1'] as const;

async function scanConfiguration({ context, stacks }: Written): Promise<string> {
  const files = stacks.map((stack) => [`${stack.name}/main.tf`, nativeSyntax(stack)]).filter(([, text]) => text);
  await withFiles(Object.fromEntries(files), async (paths, folder) => {
    // Trivy accepts a file that it cannot parse.
    await runTool(context, await findTerraform(), ['fmt', '-no-color', ...paths]);
    // The checks that are part of Trivy are pinned with it.
    await runTool(context, await findTrivy(), ['config', ...serious, '--skip-check-update', folder]);
  });
  return `${files.length} stacks with resources of AWS`;
}

interface CheckovReport {
  readonly summary: Readonly<Record<'passed' | 'failed' | 'skipped' | 'parsing_errors', number>>;
  readonly results?: {
    readonly failed_checks: readonly Readonly<Record<'check_id' | 'resource' | 'file_path', string>>[];
  };
}

async function runCheckov({ context, stacks }: Written, say: Status): Promise<string> {
  const checkov = await findCheckov(say);
  const files = stacks.map(({ name, json }) => {
    // Checkov's parser of JSON fails on these blocks, which configure no resource.
    const { moved: _moved, import: _import, removed: _removed, ...rest } = json;
    return [`stacks/${name}/cdk.tf.json`, JSON.stringify(rest, null, 2)];
  });
  const options = ['--config-file', pathIn(context.project, '.checkov.yaml'), '--soft-fail', '--output', 'json'];
  let report = '';
  await withFiles(Object.fromEntries(files), async (_, folder) => {
    report = await runTool(context, checkov, ['--directory', folder, ...options]);
  });
  const { summary, results }: CheckovReport = JSON.parse(report);
  const failed = (results?.failed_checks ?? []).map((one) => `${one.check_id} ${one.resource} (${one.file_path})`);
  if (failed.length > 0) throw new UserError(failed.join('\n'));
  if (summary.parsing_errors > 0 || summary.passed === 0) {
    throw new UserError(`It read ${summary.passed} resources, and could not read ${summary.parsing_errors} files.`);
  }
  return `${summary.passed} checks, ${summary.skipped} waived`;
}

/** At a commit, because the branch can change. */
const customResourceSchemas =
  'https://raw.githubusercontent.com/datreeio/CRDs-catalog/7b1e26ef9deea49293714d204c1a2270aab1178f/{{.Group}}/{{.ResourceKind}}_{{.ResourceAPIVersion}}.json';

/** The kinds of constraints are our own, and gator checks them. For the load balancer controller, the catalog has an older version. */
const notInCatalog = ['constraints.gatekeeper.sh/v1beta1', 'elbv2.k8s.aws/v1beta1'];

async function checkCustomResources({ context, stacks }: Written, say: Status): Promise<string> {
  const objects = [
    ...customResources(stacks),
    ...argoApplications(stacks).flatMap(({ resources }) => resources),
  ].filter(({ apiVersion }) => !notInCatalog.includes(String(apiVersion)));
  const documents = [...new Set(objects.map((object) => dump(object)))];
  const kubeconform = await findKubeconform(say);
  const locations = ['default', customResourceSchemas].flatMap((location) => ['-schema-location', location]);
  await withFiles({ 'objects.yaml': documents.join('---\n') }, (files) =>
    runTool(context, kubeconform, [
      '-strict',
      '-kubernetes-version',
      `${kubernetesVersions[0]}.0`,
      ...locations,
      ...files,
    ]),
  );
  return `${documents.length} resources`;
}

/** Scripts of this repository, and those that run in pods. */
async function checkScripts({ context, stacks, repository }: Written, say: Status): Promise<string> {
  const tracked = execFileSync('git', ['ls-files'], { cwd: repository, encoding: 'utf8' })
    .split('\n')
    .map((file) => join(repository, file))
    .filter(
      (file) => existsSync(file) && statSync(file).isFile() && /^#!.*\b(ba)?sh\n/.test(readFileSync(file, 'utf8')),
    );
  const inPods = stacks
    .flatMap((stack) => stack.allResources())
    .flatMap(settings)
    .filter(({ name, value }) => /^(args|command)$/.test(name) && String(value).includes('\n'))
    // Kubernetes sets HOSTNAME.
    .map(({ value }) => `#!/bin/sh -e\n# shellcheck disable=SC3028\n${value}`);
  const scripts = Object.fromEntries([...new Set(inPods)].map((text, index) => [`pod-${index + 1}.sh`, text]));
  const shellCheck = await findShellCheck(say);
  await withFiles(scripts, (files) => runTool(context, shellCheck, [...tracked, ...files]));
  return `${tracked.length} scripts, and ${Object.keys(scripts).length} of pods`;
}

async function checkWorkflows({ context, repository }: Written, say: Status): Promise<string> {
  const folder = join(repository, '.github/workflows');
  if (!existsSync(folder)) return 'no workflows of GitHub';
  const actionlint = await findActionlint(say);
  const workflows = readdirSync(folder).map((file) => join(folder, file));
  const shellCheck = await findShellCheck(say);
  await runTool(
    context,
    actionlint,
    ['command' in shellCheck ? `-shellcheck=${shellCheck.command[0]}` : '', ...workflows].filter(Boolean),
  );
  const zizmor = await findZizmor(say);
  await runTool(context, zizmor, ['--offline', '--no-progress', join(repository, '.github')]);
  return `${workflows.length} workflows`;
}

async function withFiles<T>(
  files: Readonly<Record<string, string>>,
  work: (paths: readonly string[], folder: string) => Promise<T>,
) {
  const folder = mkdtempSync(join(tmpdir(), 'strongroom-scan-'));
  try {
    const paths = Object.entries(files).map(([name, text]) => {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), text);
      return join(folder, name);
    });
    return await work(paths, folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
