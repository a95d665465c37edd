import { join } from 'node:path';
import type { ProjectConfig } from '../config/define-config';
import type { EnvironmentInput } from '../config/environment';
import { type Project, readProject } from '../config/project';

/** Another company than the example, with the least that it has to say. */
export const organization = {
  owner: 'infra',
  oidc: { discoveryUrl: 'https://login.acme.test' },
  github: { repositoryId: '812345678', planWorkflow: 'acme/platform/.github/workflows/plan.yml@refs/heads/main' },
};

export const trial = {
  name: 'trial',
  account: '987654321098',
  region: 'eu-central-1',
  stages: ['dev'],
  disposable: true,
  network: { cidr: '10.80.0.0/16', nat: 'single' },
  cluster: { nodeGroups: { general: { instanceTypes: ['t3.large'], min: 2, desired: 2, max: 2 } } },
  vault: { nodes: 3 },
  monitoring: false,
  backup: false,
  runtimeSecurity: false,
  compliance: false,
  tags: { 'cost-centre': '42' },
} satisfies EnvironmentInput;

/** A project with one small environment. */
export function smallProject(config: Partial<ProjectConfig> = {}): Project {
  return readProject({ organization, environments: [trial], ...config }, join(__dirname, '..'));
}
