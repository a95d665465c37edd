import type { Construct, IConstruct } from 'constructs';
import type { Environment } from '../config/environment';
import { imageOf } from '../config/versions-of';
import { Velero } from '../constructs/backup/velero';
import { Autoscaler } from '../constructs/cluster/autoscaler';
import { ComplianceJob } from '../constructs/compliance/compliance-job';
import { RotationJob } from '../constructs/compliance/rotation-job';
import { LogShipper } from '../constructs/logs/log-shipper';
import { Falco } from '../constructs/runtime-security/falco';
import { awsProvider } from './aws-provider';
import { complianceFiles } from './compliance-files';
import { EnvironmentStack } from './environment-stack';
import { checkExcludedNamespaces } from './excluded-namespaces';
import { chartFor, kubernetesProviders } from './kubernetes-providers';
import { autoscaledGroups, backupBucket, nameOf, platform, podLogGroup } from './names';
import { rotationFiles } from './rotations';
import type { CreatedCluster } from './surroundings';

export interface OperationsStackProps {
  /** @default - the cluster exists, and its owner provides all programs here but the jobs */
  readonly cluster?: CreatedCluster | undefined;
  /** Key that encrypts the bucket of the backups. @default - the environment has none */
  readonly backupKeyArn?: string | undefined;
  /** Namespaces of the platform's own programs. */
  readonly platformPrograms: readonly string[];
  /** All constructs of the stack `vault` and of the tenants. */
  readonly insideVault: readonly IConstruct[];
  /** Returns all constructs of the environment, with those that `extend` adds later. */
  readonly allConstructs: () => readonly IConstruct[];
  /** Whether the environment has the rotation job. */
  readonly rotates: boolean;
}

/** Programs that look after the cluster. Vault does not wait for them. */
export class OperationsStack extends EnvironmentStack {
  constructor(
    scope: Construct,
    environment: Environment,
    { cluster, backupKeyArn, platformPrograms, insideVault, allConstructs, rotates }: OperationsStackProps,
  ) {
    super(scope, environment, 'operations');
    awsProvider(this, environment);
    kubernetesProviders(this, environment);
    const { backup, region } = environment;
    const common = cluster && { region, oidcProvider: cluster.oidcProvider };
    if (common && backup && backupKeyArn) {
      new Velero(this, 'velero', {
        ...common,
        chart: chartFor(environment, 'velero'),
        pluginImage: imageOf(environment, 'veleroPlugin'),
        namespace: platform.backupNamespace,
        // It has its own snapshots.
        excludedNamespaces: [platform.vaultNamespace],
        bucket: backupBucket(environment),
        keyArn: backupKeyArn,
        retentionDays: backup.retentionDays,
        roleName: `${nameOf(environment)}-velero`,
      });
    }
    if (environment.compliance) {
      new ComplianceJob(this, 'compliance', {
        namespace: platform.vaultNamespace,
        image: imageOf(environment, 'node'),
        files: complianceFiles(environment.name, allConstructs),
      });
    }
    if (rotates) {
      new RotationJob(this, 'rotation', {
        namespace: platform.vaultNamespace,
        image: imageOf(environment, 'node'),
        files: rotationFiles(insideVault),
      });
    }
    if (environment.runtimeSecurity) {
      new Falco(this, 'falco', {
        chart: chartFor(environment, 'falco'),
        namespace: platform.falcoNamespace,
        vaultNamespace: platform.vaultNamespace,
        apiClients: platformPrograms,
      });
    }
    if (common && environment.podLogs) {
      checkExcludedNamespaces(environment);
      new LogShipper(this, 'log-shipper', {
        ...common,
        ...environment.podLogs,
        chart: chartFor(environment, 'fluentBit'),
        namespace: platform.logsNamespace,
        vaultNamespace: platform.vaultNamespace,
        accountId: environment.account,
        logGroup: podLogGroup(environment),
        roleName: `${nameOf(environment)}-log-shipper`,
      });
    }
    const nodeGroups = autoscaledGroups(environment);
    if (common && nodeGroups.length > 0) {
      new Autoscaler(this, 'autoscaler', {
        ...common,
        chart: chartFor(environment, 'autoscaler'),
        namespace: platform.autoscalerNamespace,
        clusterName: nameOf(environment),
        nodeGroups,
        roleName: `${nameOf(environment)}-autoscaler`,
      });
    }
  }
}
