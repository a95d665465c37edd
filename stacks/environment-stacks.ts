import { type App, TerraformStack } from 'cdktf';
import type { IConstruct } from 'constructs';
import type { Environment } from '../config/environment';
import { createsCluster, hasCluster } from '../config/parts';
import type { Project } from '../config/project';
import { ArgoApplication } from '../constructs/delivery/argo-application';
import { externalSecrets } from '../constructs/delivery/external-secrets-operator';
import { vaultSecretsOperator } from '../constructs/delivery/vault-secrets-operator';
import { UserError } from '../constructs/user-error';
import { DatabaseConnection } from '../constructs/vault/engines/database-connection';
import { AdmissionStack } from './admission-stack';
import { BootstrapStack } from './bootstrap-stack';
import { needsEntry } from './boundaries';
import { ClusterStack } from './cluster-stack';
import { databasePortsOf } from './database-ports';
import { needsOfDeliveries } from './deliveries';
import { extensionOf } from './extension';
import { GitopsStack } from './gitops-stack';
import { groupRulesIn } from './group-rules';
import { MonitoringStack } from './monitoring-stack';
import { coveredMounts, mountsIn } from './mounts';
import { autoscaledGroups } from './names';
import { platformNamespaces } from './namespaces';
import { networkOf } from './network-stack';
import { misplacedObjects } from './object-owners';
import { OperationsStack } from './operations-stack';
import { PlatformStack } from './platform-stack';
import { rotatedAmong } from './rotations';
import { sealOf } from './seal-stack';
import { SnapshotsStack } from './snapshots-stack';
import { TenantStack } from './tenant-stack';
import { namesTakenTwice } from './unique-names';
import { VaultServerStack } from './vault-server-stack';
import { VaultStack } from './vault-stack';
import { addWarnings } from './warnings';

/**
 * Adds every stack of one environment to `app`. Their dependencies are the order of applies, which `cdktf.out/manifest.json` has.
 *
 * @throws UserError for a delivery into a namespace that the environment does not have, and for a database that no tenant connects to.
 */
export function addStacks(
  app: App,
  given: Environment,
  { tenants, extend, removedMounts }: Pick<Project, 'tenants' | 'extend' | 'removedMounts'>,
): void {
  const { existing } = given;
  const network = hasCluster(given) ? networkOf(app, given) : undefined;
  const seal = existing.vault ? undefined : sealOf(app, given);
  const clusterStack = network && createsCluster(given) ? new ClusterStack(app, given, network) : undefined;
  const cluster = clusterStack?.cluster;
  const tenantStacks = given.tenants.map((name) => new TenantStack(app, given, name, tenants[name]!));
  const ofTenants = tenantStacks.flatMap((stack) => stack.node.findAll());
  const { environment, operators, stores } = needsOfDeliveries(given, ofTenants);
  const awsTenants = environment.tenants.filter((_, index) =>
    needsEntry(environment, tenantStacks[index]!.node.findAll()),
  );
  const bootstrap = new BootstrapStack(app, environment, awsTenants);
  const platform = network && new PlatformStack(app, environment, { cluster, vpcId: network.vpcId, operators });
  const snapshots = seal && new SnapshotsStack(app, environment);
  const vaultServer =
    seal &&
    snapshots &&
    new VaultServerStack(app, environment, {
      cluster,
      databasePorts: databasePortsOf(environment, ofTenants),
      sealKeyArn: seal.keyArn,
      snapshots,
      operators,
    });
  // An existing part has no stack.
  for (const first of [[network, clusterStack, platform].find(isStack), seal, snapshots].filter(isStack)) {
    first.addDependency(bootstrap);
  }
  // The init ceremony stores the recovery shares in it.
  if (existing.sealKey && isStack(seal)) vaultServer?.addDependency(seal);
  if (platform) vaultServer?.addDependency(platform);
  // The Vault of a recovery environment is empty, or a copy of another.
  const rotates = rotatedAmong(ofTenants).length > 0 && !environment.seal.replicaOf && !existing.vault;
  if (platform && environment.monitoring) {
    const monitoring = new MonitoringStack(app, environment, { ...environment.monitoring, operators, rotates });
    monitoring.addDependency(vaultServer ?? platform);
  }
  if (platform && operators.includes(externalSecrets)) {
    const applications = ofTenants.filter((one) => one instanceof ArgoApplication);
    const gitops = new GitopsStack(app, environment, { stores, applications });
    gitops.addDependency(platform);
    for (const stack of tenantStacks) stack.addDependency(gitops);
  }
  const { enforcement } = environment.admission;
  if (platform && enforcement !== 'off') new AdmissionStack(app, environment, enforcement).addDependency(platform);
  const delivers = operators.includes(vaultSecretsOperator.namespace) && !existing.controllers?.vaultSecretsOperator;
  const vault = new VaultStack(app, environment, { delivers });
  vault.addDependency(vaultServer ?? bootstrap);
  for (const stack of tenantStacks) {
    stack.addDependency(vault);
    // The operators of an existing cluster must also outlast the deliveries.
    if (platform && (existing.cluster || existing.vault)) stack.addDependency(platform);
  }
  vault.node.addValidation({
    validate: () => [...namesTakenTwice([vault, ...tenantStacks]), ...misplacedObjects(environment, ofTenants)],
  });
  const appliedByCi = (): readonly TerraformStack[] =>
    app.node.children
      .filter(isStack)
      .filter((stack) => stack.node.id.startsWith(`${given.name}-`) && stack !== bootstrap);
  const allConstructs = (): readonly IConstruct[] => appliedByCi().flatMap((stack) => stack.node.findAll());
  const { backup, compliance, podLogs, runtimeSecurity } = environment;
  const operates = backup || compliance || rotates || podLogs || runtimeSecurity;
  if (platform && (operates || autoscaledGroups(environment).length > 0)) {
    new OperationsStack(app, environment, {
      cluster,
      backupKeyArn: snapshots?.backupKeyArn,
      platformPrograms: Object.keys(platformNamespaces(environment, operators)),
      insideVault: [...vault.node.findAll(), ...ofTenants],
      allConstructs,
      rotates,
    }).addDependency(platform);
  }
  checkDatabases(environment, ofTenants);
  const builtIn = new Set(vault.node.findAll());
  extend(extensionOf(app, environment, network?.vpcId, bootstrap));
  const constructs = allConstructs();
  const mounts = mountsIn(constructs);
  const added = mounts.map(({ by }) => by).filter((by) => !builtIn.has(by) && TerraformStack.of(by) === vault);
  vault.cover(coveredMounts(environment, mounts, removedMounts?.[given.name]), added, groupRulesIn(constructs));
  addWarnings(environment, appliedByCi(), mounts, bootstrap.addedForApply);
}

const isStack = (part: unknown): part is TerraformStack => part instanceof TerraformStack;

function checkDatabases({ name, databases }: Environment, ofTenants: readonly IConstruct[]): void {
  const connections = new Set(ofTenants.filter((one) => one instanceof DatabaseConnection).map(({ node }) => node.id));
  const unused = Object.keys(databases).filter((database) => !connections.has(database));
  if (unused.length === 0) return;
  throw new UserError(
    unused
      .map(
        (database) =>
          `${name}: databases.${database}: No tenant of this environment connects to it. Correct the name, or remove it.`,
      )
      .join('\n'),
  );
}
