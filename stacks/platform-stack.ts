import { PriorityClassV1 } from '@cdktf/provider-kubernetes/lib/priority-class-v1';
import type { Construct } from 'constructs';
import type { Environment } from '../config/environment';
import type { OidcProvider } from '../constructs/cluster/workload-identity';
import { CsiDriver, csiDriver } from '../constructs/delivery/csi';
import { VaultSecretsOperator, vaultSecretsOperator } from '../constructs/delivery/vault-secrets-operator';
import { CertManager } from '../constructs/platform/cert-manager';
import { ClosedNamespace } from '../constructs/platform/closed-namespace';
import { CustomResources } from '../constructs/platform/custom-resources';
import { EncryptedStorageClass } from '../constructs/platform/encrypted-storage-class';
import { LoadBalancerController } from '../constructs/platform/load-balancer-controller';
import { NodeIsolation } from '../constructs/platform/node-isolation';
import { PlanAccess } from '../constructs/platform/plan-access';
import { PublicIngress, staysPrivate } from '../constructs/platform/public-ingress';
import { releasePolicy } from '../constructs/platform/release-policy';
import { RestrictedNamespace } from '../constructs/platform/restricted-namespace';
import { tokenPolicy } from '../constructs/platform/token-policy';
import { UserError } from '../constructs/user-error';
import { awsProvider } from './aws-provider';
import { planGroup } from './ci';
import type { Operator } from './deliveries';
import { EnvironmentStack } from './environment-stack';
import { chartFor, kubernetesProviders } from './kubernetes-providers';
import { nameOf, platform } from './names';
import { applicationNamespaces, platformNamespaces } from './namespaces';

export interface PlatformStackProps {
  readonly cluster: {
    readonly oidcProvider: OidcProvider;
    /** KMS key for the volumes of the EBS CSI driver. */
    readonly volumeKeyArn: string;
  };
  readonly vpcId: string;
  readonly operators: readonly Operator[];
}

/** What Vault needs in the cluster: namespaces, admission policies, a storage class, cert-manager, and the load balancer controller. */
export class PlatformStack extends EnvironmentStack {
  constructor(scope: Construct, environment: Environment, props: PlatformStackProps) {
    super(scope, environment, 'platform');
    const { cluster, vpcId, operators } = props;
    const { account, region, tags } = environment;
    awsProvider(this, environment);
    kubernetesProviders(this, environment);

    const planAccess = new PlanAccess(this, 'plan-access', { group: planGroup });
    const ownNamespaces = platformNamespaces(environment, operators);
    const taken = Object.keys(ownNamespaces).find((name) => Object.hasOwn(environment.namespaces, name));
    if (taken)
      throw new UserError(
        `${environment.name}: namespaces.${taken}: The platform has this namespace. Use another name.`,
      );
    const namespaces = new Map<string, RestrictedNamespace>();
    for (const [name, props] of [
      ...Object.entries(ownNamespaces),
      ...Object.entries(applicationNamespaces(environment)),
    ]) {
      const podSecurityVersion = environment.cluster.kubernetesVersion;
      namespaces.set(name, new RestrictedNamespace(this, `${name}-namespace`, { ...props, name, podSecurityVersion }));
    }
    for (const name of Object.keys(ownNamespaces)) {
      const portForward = name === platform.vaultNamespace && !environment.vault.loadBalancer;
      planAccess.addReleases(name, portForward).node.addDependency(namespaces.get(name)!);
    }
    new ClosedNamespace(this, 'default-namespace', { name: 'default' });

    const isolation = new NodeIsolation(this, 'node-isolation', {
      namespace: platform.vaultNamespace,
      dedicatedTo: 'vault',
      trustedNamespaces: ['kube-system', platform.vaultNamespace, ...environment.cluster.nodeAgentNamespaces],
    });
    isolation.node.addDependency(namespaces.get(platform.vaultNamespace)!);
    const releases = new CustomResources(this, 'release-policy', {
      name: 'release-policy',
      namespace: platform.vaultNamespace,
      resources: [...releasePolicy, ...tokenPolicy, ...staysPrivate(platform.vaultNamespace)],
    });
    releases.node.addDependency(namespaces.get(platform.vaultNamespace)!);
    new EncryptedStorageClass(this, 'storage-class', { name: platform.storageClass, kmsKeyArn: cluster.volumeKeyArn });
    new PriorityClassV1(this, 'vault-priority', {
      metadata: { name: platform.priorityClass },
      description: 'Vault is scheduled before all else, but evicts nobody: its nodes are its own',
      value: 1_000_000,
      preemptionPolicy: 'Never',
    });

    const certManager = new CertManager(this, 'cert-manager', {
      chart: chartFor(environment, 'certManager'),
      namespace: 'cert-manager',
    });
    certManager.node.addDependency(namespaces.get('cert-manager')!);

    if (operators.includes(vaultSecretsOperator.namespace)) {
      const { name, namespace } = vaultSecretsOperator;
      const operator = new VaultSecretsOperator(this, name, {
        chart: chartFor(environment, 'vaultSecretsOperator'),
      });
      operator.node.addDependency(namespaces.get(namespace)!, namespaces.get(platform.vaultNamespace)!);
    }

    if (operators.includes(csiDriver)) {
      const driver = new CsiDriver(this, csiDriver, {
        chart: chartFor(environment, 'csiDriver'),
        providerChart: chartFor(environment, 'csiProvider'),
      });
      driver.node.addDependency(namespaces.get(csiDriver)!, isolation);
    }

    const { ingress } = environment;
    if (!environment.vault.loadBalancer && !ingress) return;
    const controller = new LoadBalancerController(this, 'load-balancer-controller', {
      chart: chartFor(environment, 'loadBalancerController'),
      namespace: 'aws-load-balancer-controller',
      accountId: account,
      region,
      vpcId,
      clusterName: nameOf(environment),
      oidcProvider: cluster.oidcProvider,
      roleName: `${nameOf(environment)}-load-balancer-controller`,
      tags,
      ingresses: ingress !== undefined,
    });
    controller.node.addDependency(namespaces.get('aws-load-balancer-controller')!, certManager);
    if (!ingress) return;
    const publicIngress = new PublicIngress(this, 'public-ingress', {
      namespace: 'aws-load-balancer-controller',
      ...ingress,
    });
    publicIngress.node.addDependency(namespaces.get('aws-load-balancer-controller')!, controller);
  }
}
