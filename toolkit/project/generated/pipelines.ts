import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { libraryRoot } from '../../../config/library';
import type { Project } from '../../../config/project';
import { saveRolesOfRunners } from '../../../stacks/ci';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { installationConfiguration } from '../../clients/terraform-installation';
import { lastingEnvironments } from '../../deploy/ci/environments';
import { secretVariables } from '../../terraform/first-passwords';
import { releases } from '../../toolchain/releases';
import { type FileKind, mark } from './file-kind';

const header = `# ${mark} To maintain it yourself, delete this line and change \`pipelines\` in strongroom.config.ts.\n`;

/** What the pipelines install. */
const tools = {
  TERRAFORM: releases.terraform.version,
  TOFU: '1.11.5',
  // Trivy needs an experiment of Go 1.26. Some older versions of Go crash on its name, and 1.27 has changed it.
  INSTALL_TRIVY:
    'GOEXPERIMENT=jsonv2 GOTOOLCHAIN=local "$(GOTOOLCHAIN=go1.26.12 go env GOROOT)/bin/go" install github.com/aquasecurity/trivy/cmd/trivy@v0.74.0',
} as const;

/** What a template can ask for. Lines between `#if name` and `#end` are kept if the condition is true. */
interface Filling {
  readonly conditions: Readonly<Record<string, boolean>>;
  /** Replacements for `__NAME__`. */
  readonly values: Readonly<Record<string, string>>;
}

export const pipelines: FileKind = {
  places: ['.github', '.gitlab-ci.yml'],
  files: (project, stacks) => [
    ...(project.pipelines.includes('github') ? githubFiles(project, stacks) : []),
    ...(project.pipelines.includes('gitlab') ? [gitlabFile(project)] : []),
  ],
  isMarked: (text) => text.startsWith(`# ${mark}`),
  isReleased,
  wayOut: 'Rename or delete it. To maintain the pipelines yourself, set `pipelines: []` in strongroom.config.ts.',
};

/** For people who run CDKTF or Terraform themselves. Commands give Terraform the same configuration. */
export const terraformConfiguration: FileKind = {
  places: ['terraform.rc'],
  files: () => [
    [
      'terraform.rc',
      `# ${mark}\n# Terraform may install these providers only. A changed state could name another one, which would run with your credentials.\n${installationConfiguration('')}`,
    ],
  ],
  isMarked: pipelines.isMarked,
  isReleased,
};

function githubFiles(project: Project, stacks: readonly SynthesizedStack[]): readonly (readonly [string, string])[] {
  const planWorkflow =
    project.organization.github?.planWorkflow ??
    project.environments.find(({ logins }) => logins.github)?.logins.github?.planWorkflow ??
    '';
  // Without a repository that AWS trusts, no job can log in. GitHub refuses a matrix without environments.
  const deploys = planWorkflow !== '' && lastingEnvironments(project).length > 0;
  const secrets = secretVariables(stacks.filter(({ environment }) => !environment.disposable));
  const filling = {
    conditions: { deploys, checksOnly: !deploys, secrets: secrets.length > 0, ownTests: hasOwnTests(project) },
    values: {
      PLAN_WORKFLOW: planWorkflow.replace(/@refs\/\w+\//, '@'),
      REPOSITORY: planWorkflow.split('/', 2).join('/'),
      SECRETS: secrets.map((name) => `          ${name}: \${{ secrets.${name.toUpperCase()} }}`).join('\n'),
    },
  };
  const workflows = ['check', 'pull-request', 'vulnerabilities', ...(deploys ? ['apply', 'drift', 'plan'] : [])];
  const files = [...workflows.map((name) => `workflows/${name}.yml`), 'actions/setup/action.yml', 'zizmor.yml'];
  return files.map((file) => [`.github/${file}`, header + filled(`github/${file}`, filling)]);
}

function gitlabFile(project: Project): readonly [string, string] {
  const names = lastingEnvironments(project);
  const conditions = { deploys: names.length > 0, ownTests: hasOwnTests(project) };
  // STRONGROOM_ENVIRONMENTS can leave jobs out, so others need them only if they exist.
  const optional = (job: string, name: string) => `{ job: ${job} ${name}, optional: true }`;
  const values = { PLANS: `[${names.map((name) => optional('plan', name)).join(', ')}]` };
  const jobs = names.map((NAME, index) => {
    const saveRole = saveRolesOfRunners(project.environments.find(({ name }) => name === NAME)!).length > 0;
    const NEEDS = `[${[`save ${NAME}`, ...names.slice(0, index).map((name) => optional('apply', name))].join(', ')}]`;
    return filled('gitlab-environment.yml', {
      conditions: { saveRole, noSaveRole: !saveRole },
      values: { NAME, NEEDS },
    });
  });
  return ['.gitlab-ci.yml', [header, filled('gitlab-ci.yml', { conditions, values }), ...jobs].join('')];
}

/** In a clone or a fork, `npm test` tests Strongroom with the example's values. That must not stop a deployment. */
function hasOwnTests({ root }: Project): boolean {
  return root !== libraryRoot;
}

function filled(template: string, { conditions, values }: Filling): string {
  const all: Filling['values'] = { ...tools, ...values };
  return readFileSync(join(__dirname, '../templates/pipelines', template), 'utf8')
    .replaceAll('\r\n', '\n')
    .replace(/^#if (\w+)\n(.*?)^#end\n/gms, (_, name: string, lines: string) => (conditions[name] ? lines : ''))
    .replace(/__([A-Z]+(?:_[A-Z]+)*)__/g, (_, name: string) => all[name]!);
}

/** Beginnings of the SHA-256 checksums of the files of version 0.1, which had no mark. */
const released: Readonly<Record<string, string>> = {
  '.github/actions/setup/action.yml': 'e7a7be415625f21a',
  '.github/workflows/apply.yml': 'b42f6856df96c9bf',
  '.github/workflows/check.yml': '8e93b099b87c89ca',
  '.github/workflows/drift.yml': '53c587af8c13c896',
  '.github/workflows/plan.yml': '72b53b6ac93fbd55',
  '.github/workflows/pull-request.yml': 'c3ccd8e9536159a7',
  '.github/zizmor.yml': '6e0bb6f9070a7cc7',
  '.gitlab-ci.yml': '779a19dd7eab6f83',
  'terraform.rc': '4501c444e090ed8d',
};

/** The manual of that version says to change the repository and GitLab's environments, so they do not count. */
function isReleased(path: string, text: string): boolean {
  const rest = text.replace(
    /[\w.-]+\/[\w.-]+(?=\/\.github\/workflows\/plan\.yml@|\/\*: ref-pin)|(?<=- ENVIRONMENT: ).*/g,
    '',
  );
  return createHash('sha256').update(rest).digest('hex').slice(0, 16) === released[path];
}
