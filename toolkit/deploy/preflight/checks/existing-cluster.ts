import { DescribeAccessEntryCommand, EKSClient, ListAssociatedAccessPoliciesCommand } from '@aws-sdk/client-eks';
import { GetOpenIDConnectProviderCommand, IAMClient } from '@aws-sdk/client-iam';
import { failure, ok, warning } from '../../../../checks/compliance/finding';
import { compareVersions } from '../../../../config/compare-versions';
import type { Environment } from '../../../../config/environment';
import { byZone } from '../../../../config/subnets';
import { kubernetesVersions } from '../../../../config/versions';
import { UserError } from '../../../../constructs/user-error';
import { ciRoleArns, planGroup } from '../../../../stacks/ci';
import { clusterName } from '../../../../stacks/names';
import { awsAccess, awsRefusal } from '../../../clients/aws';
import { findCluster } from '../../../clients/kubectl';
import type { Target } from '../../../context';
import type { Check } from '../../../operate/doctor/check';

/** The first version of Kubernetes with validating admission policies. */
const OLDEST = '1.30';

export const inExistingCluster = ({ existing }: Environment): boolean => existing.cluster !== undefined;

const fit: Check = {
  id: 'existing-cluster',
  why: 'Pod Security and the network policies are written for the version, the subnets and the Service addresses that the environment names.',
  concerns: inExistingCluster,
  run: async (context) => {
    const { environment } = context;
    const { cluster, existing, region } = environment;
    const found = await findCluster(context);
    if (!found) return failure(`${region} has no cluster ${clusterName(environment)}`, 'correct existing.cluster.name');
    const { version = '', kubernetesNetworkConfig: services, resourcesVpcConfig: vpc } = found;
    const { vpcId, privateSubnets, intraSubnets = privateSubnets } = existing.network!;
    const named = Object.values(byZone(intraSubnets, 'id'));
    const unnamed = (vpc?.subnetIds ?? []).filter((id) => !named.includes(id));
    const isTested = kubernetesVersions.some((one) => one === version);
    const upgrade = `Strongroom is tested with Kubernetes ${kubernetesVersions.join(' and ')}: ask the cluster's owner for one of them`;
    const all: readonly (readonly [isWrong: boolean, problem: string, fix: string])[] = [
      [
        isTested && version !== cluster.kubernetesVersion,
        `it runs Kubernetes ${version}`,
        `set cluster.kubernetesVersion to '${version}'`,
      ],
      [compareVersions(version, OLDEST) < 0, `it runs Kubernetes ${version}`, upgrade],
      [vpc?.vpcId !== vpcId, `it is in ${vpc?.vpcId}`, 'describe this VPC in existing.network'],
      [
        vpc?.vpcId === vpcId && unnamed.length > 0,
        `its control plane can also be in ${unnamed.join(', ')}`,
        'name the subnets of the control plane in existing.network.intraSubnets',
      ],
      [services?.ipFamily === 'ipv6', 'it uses IPv6', 'use a cluster with IPv4'],
      [
        services?.ipFamily !== 'ipv6' && services?.serviceIpv4Cidr !== cluster.serviceCidr,
        `its Services are in ${services?.serviceIpv4Cidr}`,
        `set cluster.serviceCidr to '${services?.serviceIpv4Cidr}'`,
      ],
    ];
    const wrong = all.filter(([isWrong]) => isWrong);
    const runs = `${found.name} runs Kubernetes ${version} in ${vpcId}`;
    if (wrong.length === 0) return isTested ? ok(runs) : warning(runs, upgrade);
    return failure(wrong.map(([, problem]) => problem).join(', '), wrong.map(([, , fix]) => fix).join('\n'));
  },
};

const identity: Check = {
  id: 'cluster-identity',
  why: "Vault, its snapshot job and the load balancer controller get their IAM roles through the cluster's identity provider.",
  concerns: (environment) => inExistingCluster(environment) && needsIrsa(environment),
  run: async (context) => {
    const { environment } = context;
    const { identity, name } = await requireCluster(context);
    const issuer = identity?.oidc?.issuer ?? '';
    const arn = `arn:aws:iam::${environment.account}:oidc-provider/${issuer.replace('https://', '')}`;
    const provider = await new IAMClient(awsAccess(context))
      .send(new GetOpenIDConnectProviderCommand({ OpenIDConnectProviderArn: arn }))
      .catch(unlessMissing(`the identity provider of ${name}`));
    if (provider?.ClientIDList?.includes('sts.amazonaws.com')) return ok(issuer);
    return provider
      ? failure(
          'it lacks the audience sts.amazonaws.com',
          `aws iam add-client-id-to-open-id-connect-provider --open-id-connect-provider-arn ${arn} --client-id sts.amazonaws.com`,
        )
      : failure(
          `IAM has no identity provider for ${name}`,
          `aws iam create-open-id-connect-provider --url ${issuer} --client-id-list sts.amazonaws.com`,
        );
  },
};

function needsIrsa({ existing, ingress }: Environment): boolean {
  return !existing.vault || (ingress !== undefined && !existing.controllers?.loadBalancer);
}

const adminPolicy = 'arn:aws:eks::aws:cluster-access-policy/AmazonEKSClusterAdminPolicy';

const access: Check = {
  id: 'cluster-access',
  why: "Only the cluster's owner decides who may use it. Roles that apply must administer it, and roles that plan must be in a group.",
  concerns: inExistingCluster,
  run: async (context) => {
    const { environment } = context;
    const { accessConfig, name } = await requireCluster(context);
    const { apply, plan } = ciRoleArns(environment);
    const planners = plan.filter((arn) => !apply.includes(arn));
    if (accessConfig?.authenticationMode === 'CONFIG_MAP') {
      const groups = [
        ...apply.map((arn) => `${arn} to system:masters`),
        ...planners.map((arn) => `${arn} to ${planGroup}`),
      ];
      return warning(
        'not checked: the cluster has no access entries',
        `in the ConfigMap aws-auth, map ${groups.join(', ')}`,
      );
    }
    const eks = new EKSClient(awsAccess(context));
    const lacking = new Map<string, readonly string[]>();
    for (const principalArn of [...apply, ...planners]) {
      const role = { clusterName: name, principalArn };
      const about = `--cluster-name ${name} --principal-arn ${principalArn}`;
      const entry = await eks
        .send(new DescribeAccessEntryCommand(role))
        .catch(unlessMissing(`the access entries of ${name}`));
      const groups = entry?.accessEntry?.kubernetesGroups ?? [];
      const policies =
        entry && (await eks.send(new ListAssociatedAccessPoliciesCommand(role))).associatedAccessPolicies;
      if (policies?.some(({ policyArn, accessScope }) => policyArn === adminPolicy && accessScope?.type === 'cluster'))
        continue;
      if (apply.includes(principalArn)) {
        lacking.set(principalArn, [
          ...(entry ? [] : [`aws eks create-access-entry ${about}`]),
          `aws eks associate-access-policy ${about} --policy-arn ${adminPolicy} --access-scope type=cluster`,
        ]);
      } else if (!groups.includes(planGroup)) {
        const verb = entry ? 'update' : 'create';
        lacking.set(principalArn, [
          `aws eks ${verb}-access-entry ${about} --kubernetes-groups ${[...groups, planGroup].join(' ')}`,
        ]);
      }
    }
    const names = (arns: Iterable<string>) => Array.from(arns, (arn) => arn.split('/').at(-1)).join(', ');
    if (lacking.size === 0) return ok(names([...apply, ...planners]));
    return failure(
      `no access for ${names(lacking.keys())}`,
      ["after bootstrap, the cluster's owner runs:", ...[...lacking.values()].flat()].join('\n'),
    );
  },
};

/** What AWS reports about an existing cluster. */
export const existingCluster: readonly Check[] = [fit, identity, access];

async function requireCluster(target: Target) {
  const { environment } = target;
  const found = await findCluster(target);
  if (!found) throw new UserError(`The cluster ${clusterName(environment)} does not exist.`);
  return found;
}

function unlessMissing(what: string) {
  return (error: Error): undefined => {
    if (!/^(NoSuchEntity|ResourceNotFound)/.test(error.name)) throw awsRefusal(`Cannot read ${what}`, error);
  };
}
