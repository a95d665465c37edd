import type { DeploymentProps, TenantProps } from 'strongroom';

export type { DatabaseAddress, Tenant, TenantProps } from 'strongroom';

/** Whether the environment wants applications in a namespace. */
export const runsIn = ({ applications }: TenantProps, namespace: string) =>
  applications?.namespaces.includes(namespace);

/** Props of a small Deployment. @param image Name and tag in the account's registry. */
export function application({ account, region, applications }: TenantProps, image: string): DeploymentProps {
  return {
    image: `${account}.dkr.ecr.${region}.amazonaws.com/${image}`,
    port: 8080,
    cpuMillis: 25,
    ...(applications && { agentImage: applications.agentImage }),
  };
}
