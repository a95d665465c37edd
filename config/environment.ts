import { z } from 'zod';
import { zonesOf } from '../constructs/aws/regions';
import { listed, mistakesIn, shown } from '../constructs/explain';
import { accountId, isUrl, region, registry, text } from '../constructs/formats';
import { UserError } from '../constructs/user-error';
import { stages } from '../constructs/vault/stage';
import { people } from '../policies/names';
import { admission } from './schema/admission';
import { backup } from './schema/backup';
import { cluster, clusterMistakes } from './schema/cluster';
import { distinct, environmentName, type Mistake } from './schema/formats';
import { gitops } from './schema/gitops';
import { ingress, ingressMistakes } from './schema/ingress';
import { issuers, loginMistakes, logins as loginsSchema } from './schema/logins';
import { monitoring } from './schema/monitoring';
import { namespaceMistakes, namespaces } from './schema/namespaces';
import { network, networkMistakes } from './schema/network';
import { defaultGroup, type Organization } from './schema/organization';
import { recovery, recoveryMistakes } from './schema/recovery';
import { roleMistakes } from './schema/roles';
import { seal, sealMistakes } from './schema/seal';
import { sharesWith } from './schema/sharing';
import { snapshotMistakes, snapshots } from './schema/snapshots';
import { tagMistakes, tags } from './schema/tags';
import { database, vault, vaultMistakes } from './schema/vault';
import { mergedOverrides, type VersionOverrides, versionOverrides } from './schema/versions';
import type { Tenant } from './tenant';

/** Fields of an environment file. docs/refusals/environments.md shows what they refuse. */
export const fields = z.strictObject({
  name: environmentName,
  /** AWS account. Providers refuse to work in any other. */
  account: accountId,
  region,
  /** Stages of applications that have their secrets in this environment's Vault. */
  stages: distinct(z.enum(stages)).min(1),
  /** Requires what production needs: three zones, no public endpoint, recovery shares, daily snapshots. @default false */
  production: z.boolean().default(false),
  /** Removes the protection against deletion. @default false */
  disposable: z.boolean().default(false),
  network,
  cluster,
  /** Rules for all pods and namespaces, which Gatekeeper enforces. */
  admission: admission.prefault({}),
  /** Namespaces of applications, by name. @default - none */
  namespaces: namespaces.default({}),
  /** HTTPS from the internet to namespaces with the caller `load-balancer`. @default - none */
  ingress: ingress.optional(),
  /** The KMS key that unseals Vault. */
  seal: seal.prefault({}),
  /** Recovery shares, with which holders together can make a root token. They do not unseal. @default - none */
  recovery: recovery.optional(),
  vault,
  /** Schedule and retention of Vault's snapshots. */
  snapshots: snapshots.prefault({}),
  /** Velero, which saves the objects of the cluster every night. `false` leaves it out. */
  backup: backup.prefault({}),
  /** A daily job that compares Vault with the program. `false` leaves it out. @default true */
  compliance: z.boolean().default(true),
  /** Falco, which watches all containers. `false` leaves it out. @default true */
  runtimeSecurity: z.boolean().default(true),
  /** Prometheus, Alertmanager and Grafana, with the alerts of docs/alerts.md. `false` leaves them out. */
  monitoring: monitoring.prefault({}),
  /** Argo CD, which applies `manifests/<environment>` from Git, and the External Secrets Operator. @default - left out */
  gitops: gitops.default(false),
  /** Ways of delivery whose operators stay, although no delivery uses them any more. docs/delivery.md says when. @default - none */
  formerWays: distinct(z.enum(['operator', 'csi', 'store'])).default([]),
  /** Tenants of this environment's Vault, by their names in the project's `tenants`. @default - none */
  tenants: distinct(z.string()).default([]),
  /** Addresses of tenants' databases, by connection. @default - as the tenant says */
  databases: z.record(z.string(), database).default({}),
  /** Issuers of the tokens of CI jobs. @default - those of the organization */
  issuers: issuers.prefault({}),
  /** Logins of people and pipelines to Vault. @default - `oidc` and `github`, as far as the organization has them */
  logins: loginsSchema.optional(),
  /** Days that CloudWatch Logs keeps control-plane logs and flow logs. @default 365 */
  logRetentionDays: z
    .literal([365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922, 3288, 3653], {
      error: ({ input }) =>
        `${shown(input)} is not a retention that CloudWatch Logs offers and auditors accept. Use 365, 400, 545, 731 or more.`,
    })
    .default(365),
  /** Tags on everything that can have tags. `owner` and `environment` are added. */
  tags,
  /** Source of Helm charts. The variable STRONGROOM_CHARTS takes precedence. @default - their publishers */
  charts: z
    .strictObject({
      /** OCI registry that has all charts, for example `oci://registry.example.org/charts`. */
      ociMirror: text(
        (value) => /^oci:\/\/[a-z0-9.-]+(:\d+)?(\/[a-z0-9._-]+)*$/.test(value) && isUrl(value),
        'an OCI address. Write it without a tag or / at the end, for example oci://registry.example.org/charts.',
      ).optional(),
    })
    .default({}),
  /** Source of container images. @default - their publishers */
  images: z
    .strictObject({
      /** Registry, or a path in it, that holds every image under its full name, for example `registry.example.org/mirror`. */
      mirror: registry.optional(),
    })
    .default({}),
  /** Versions of charts, images and add-ons for this environment. @default - those of the project */
  versions: versionOverrides.default({}),
  /** Things that this environment shares with another one on purpose, by the other's name. @default - none */
  sharesWith: sharesWith.default({}),
});

/** What an environment file writes. */
export type EnvironmentInput = z.input<typeof fields>;

/** What an environment takes from its project. */
export interface EnvironmentContext {
  readonly organization: Organization;
  readonly tenants: Readonly<Record<string, Tenant>>;
  readonly versions: VersionOverrides;
}

/** Adds what follows from the name, the account, the region and the project. */
function complete(given: z.output<typeof fields>, context: EnvironmentContext, { addIssue }: z.RefinementCtx) {
  const { organization, tenants, versions } = context;
  const { name, account, region, network, cluster, admission, seal, recovery, vault, monitoring, gitops } = given;
  const { oidc, github, roles, owner } = organization;
  const logins = given.logins ?? loginsSchema.parse({ oidc: oidc && {}, github: github && {} });
  const needed = (value: string | undefined, field: string, shared: string): string => {
    const message = `is missing. Set it here, or as ${shared} of the organization.`;
    if (value === undefined) addIssue({ code: 'custom', path: field.split('.'), message });
    return value ?? '';
  };
  const known = Object.keys(tenants);
  for (const [index, tenant] of given.tenants.entries()) {
    if (known.includes(tenant)) continue;
    const instead = known.length > 0 ? `Use ${listed(known)}.` : 'Add one: npx strongroom tenant new';
    addIssue({
      code: 'custom',
      path: ['tenants', index],
      message: `${shown(tenant)} is not a tenant of tenants/index.ts. ${instead}`,
    });
  }
  const role = (path: string) => `arn:aws:iam::${account}:role/${path}`;
  const groupOf = (persona: string) =>
    (oidc?.group ?? defaultGroup).replace('{environment}', name).replace('{persona}', persona);
  const { breakGlassRoleArn = seal.replicaOf === undefined && role(roles.breakGlass), ...key } = seal;
  const tags: Readonly<Record<string, string>> = { owner, environment: name, ...given.tags };
  return {
    ...given,
    network: { ...network, availabilityZones: network.availabilityZones ?? zonesOf(region).slice(0, 3) },
    cluster: {
      ...cluster,
      adminRoleArns: cluster.adminRoleArns ?? [role(roles.clusterAdmin)],
      nodeAgentNamespaces: [...new Set([...(given.runtimeSecurity ? ['falco'] : []), ...cluster.nodeAgentNamespaces])],
    },
    admission: {
      ...admission,
      registries: admission.registries ?? [`${account}.dkr.ecr.${region}.amazonaws.com`],
    },
    seal: { ...key, ...(breakGlassRoleArn && { breakGlassRoleArn }) },
    recovery: recovery && {
      ...recovery,
      ceremonyRoleArn: recovery.ceremonyRoleArn ?? role(roles.ceremony),
      holders: Object.fromEntries(
        Object.entries(recovery.holders).map(([holder, share]) => [
          holder,
          { ...share, readerRoleArn: share.readerRoleArn ?? role(roles.shareHolder.replace('{holder}', holder)) },
        ]),
      ),
    },
    vault: { ...vault, outboundCidrs: vault.outboundCidrs ?? organization.outboundCidrs },
    monitoring: monitoring && {
      ...monitoring,
      alertsPage: needed(monitoring.alertsPage ?? organization.alertsPage, 'monitoring.alertsPage', 'alertsPage'),
    },
    gitops: gitops && {
      repository: needed(gitops.repository ?? organization.repository, 'gitops.repository', 'repository'),
    },
    issuers: {
      github: given.issuers.github ?? organization.issuers.github,
      gitlab: given.issuers.gitlab ?? organization.issuers.gitlab,
    },
    versions: mergedOverrides(versions, given.versions),
    logins: {
      oidc: logins.oidc && {
        discoveryUrl: needed(
          logins.oidc.discoveryUrl ?? oidc?.discoveryUrl,
          'logins.oidc.discoveryUrl',
          'oidc.discoveryUrl',
        ),
        groups: logins.oidc.groups ?? Object.fromEntries(people.map((persona) => [persona, groupOf(persona)])),
      },
      github: logins.github && {
        repositoryId: needed(
          logins.github.repositoryId ?? github?.repositoryId,
          'logins.github.repositoryId',
          'github.repositoryId',
        ),
        planWorkflow: needed(
          logins.github.planWorkflow ?? github?.planWorkflow,
          'logins.github.planWorkflow',
          'github.planWorkflow',
        ),
        applyEnvironment: logins.github.applyEnvironment ?? name,
      },
      roleArns: { 'break-glass': [role(roles.breakGlass)], 'ci-apply': [role(roles.breakGlass)], ...logins.roleArns },
    },
    tags,
  };
}

/** What stacks read: valid and complete. */
export type Environment = ReturnType<typeof complete>;

function refuseRelations(environment: Environment, { addIssue }: z.RefinementCtx): void {
  for (const mistakesOf of [
    networkMistakes,
    clusterMistakes,
    namespaceMistakes,
    ingressMistakes,
    vaultMistakes,
    loginMistakes,
    recoveryMistakes,
    snapshotMistakes,
    sealMistakes,
    roleMistakes,
    tagMistakes,
    otherMistakes,
  ]) {
    for (const [field, message] of mistakesOf(environment)) {
      addIssue({ code: 'custom', path: field.split('.'), message });
    }
  }
}

/** Validates and completes what an environment file writes. Each mistake is a sentence with environment, field and value. */
export function readEnvironment(
  input: unknown,
  context: EnvironmentContext,
): { readonly data?: Environment; readonly mistakes: readonly string[] } {
  const schema = fields
    .transform((given, refinement) => complete(given, context, refinement))
    .superRefine(refuseRelations);
  const { data } = schema.safeParse(input, { jitless: true });
  if (data) return { data, mistakes: [] };
  const named = z.looseObject({ name: z.string().regex(/^[\w-]{1,40}$/) }).safeParse(input);
  const name = named.data?.name ?? 'an environment';
  return { mistakes: mistakesIn(schema, input).map((mistake) => `${name}: ${mistake}`) };
}

/** @throws UserError with a line for each mistake. */
export function parseEnvironment(input: unknown, context: EnvironmentContext): Environment {
  const { data, mistakes } = readEnvironment(input, context);
  if (!data) throw new UserError(mistakes.join('\n'));
  return data;
}

/** Relations that belong to no section. */
function* otherMistakes({ disposable, production, stages }: Environment): Iterable<Mistake> {
  if (!production) return;
  if (disposable) yield ['disposable', 'true would leave production unprotected. Remove it.'];
  if (!stages.includes('prod')) yield ['stages', "Production has no stage 'prod'. Add it, or remove production: true."];
}
