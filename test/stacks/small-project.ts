import { Construct } from 'constructs';
import type { ProjectConfig } from '../../config/define-config';
import type { EnvironmentInput } from '../../config/environment';
import { readProject } from '../../config/project';
import type { TenantProps } from '../../config/tenant';
import { synthesize } from '../../synth/synthesize';
import type { Synthesis } from '../../synth/synthesize-app';
import { example } from '../example/project';

/** An environment of another company, with few stacks. */
export const smallEnvironment = {
  name: 'qa',
  account: '987654321098',
  region: 'eu-central-1',
  stages: ['dev'],
  network: { cidr: '10.0.0.0/16', nat: 'single' },
  cluster: { nodeGroups: { general: { instanceTypes: ['t3.large'], min: 2, max: 4 } } },
  vault: { nodes: 3 },
  monitoring: false,
  tags: { 'cost-centre': '42' },
} satisfies EnvironmentInput;

/** Synthesizes one environment with the tenant `shop`, to which `build` adds constructs. */
export function synthesizeShop(
  build: (tenant: Construct, props: TenantProps) => void,
  environment: Partial<EnvironmentInput> = {},
  config: Partial<ProjectConfig> = {},
): Synthesis {
  class Shop extends Construct {
    constructor(scope: Construct, props: TenantProps) {
      super(scope, 'shop');
      build(this, props);
    }
  }
  const environments = [{ ...smallEnvironment, tenants: ['shop'], ...environment }];
  const { organization, root } = example;
  return synthesize({ project: readProject({ organization, environments, tenants: { shop: Shop }, ...config }, root) });
}
