import { rmSync, writeFileSync } from 'node:fs';
import { DescribeSubnetsCommand, EC2Client } from '@aws-sdk/client-ec2';
import type { Environment, EnvironmentInput } from '../../../config/environment';
import { subnetsOf } from '../../../config/subnets';
import { local } from '../../../environments/local';
import { nameOf } from '../../../stacks/names';
import { findCluster } from '../../../toolkit/clients/kubectl';
import { awsAccess, targetOf } from '../../context';

/** Returns an environment for the VPC and the cluster that another one has created. It has one tenant of that one. */
export async function guestOf(host: Environment): Promise<EnvironmentInput> {
  const vpcId = (await findCluster(targetOf(host)))!.resourcesVpcConfig!.vpcId!;
  const filter = { Filters: [{ Name: 'vpc-id', Values: [vpcId] }] };
  const { Subnets = [] } = await new EC2Client(awsAccess(host)).send(new DescribeSubnetsCommand(filter));
  const withIds = (ranges: Readonly<Record<string, string>>) =>
    Object.fromEntries(
      Object.entries(ranges).map(([zone, cidr]) => [
        zone,
        { cidr, id: Subnets.find(({ CidrBlock }) => CidrBlock === cidr)!.SubnetId! },
      ]),
    );
  const ranges = subnetsOf(host);
  const network = {
    vpcId,
    cidr: host.network.cidr,
    privateSubnets: withIds(ranges.private),
    intraSubnets: withIds(ranges.intra),
  };
  const { account, region, stages, disposable, seal, recovery, admission, namespaces, tags } = local;
  const { instanceType: _, ...vault } = local.vault;
  return {
    name: 'guest',
    ...{ account, region, stages, disposable, seal, recovery, admission, namespaces, tags, vault },
    existing: { network, cluster: { name: nameOf(host) } },
    monitoring: false,
    databases: { 'kgc-db': local.databases['kgc-db'] },
    tenants: ['kgc'],
  };
}

/** Makes this copy of the example project the project of another team, which knows only this environment. */
export function becomeProjectOf(environment: EnvironmentInput): void {
  if (process.cwd() === (process.env['STRONGROOM_CHECKOUT'] ?? process.cwd()))
    throw new Error('This is not a copy of the project.');
  writeFileSync('environments/index.ts', `export const environments = ${JSON.stringify([environment])};\n`);
  rmSync('addresses.json');
}
