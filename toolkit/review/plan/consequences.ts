import { typesAt } from '../../../constructs/vault/internal/kinds/lookup';
import type { ChangedResource } from './changed-resource';

/** What an apply does beside changing resources. Terraform shows only the changed attributes. */
const consequences: readonly {
  readonly type: RegExp;
  readonly action: RegExp;
  /** Attributes of which one changes. @default - any */
  readonly attributes?: RegExp;
  /** Completes "When it is applied,". */
  readonly sentence: string;
}[] = [
  {
    type: /^aws_eks_node_group$/,
    action: /update|replace/,
    attributes: /^(release_version|version|launch_template)$/,
    sentence: 'all nodes of the changed groups are replaced, a third of a group at a time',
  },
  {
    type: /^aws_eks_cluster$/,
    action: /update/,
    attributes: /^version$/,
    sentence: 'the control plane is upgraded. EKS cannot downgrade it',
  },
  {
    type: /^aws_s3_bucket_(lifecycle|object_lock)_configuration$/,
    action: /update|replace|delete/,
    sentence: 'the retention of objects changes. If it becomes shorter, S3 deletes older ones',
  },
  {
    type: /^aws_cloudwatch_log_group$/,
    action: /update/,
    attributes: /^retention_in_days$/,
    sentence: 'the retention of logs changes. If it becomes shorter, CloudWatch deletes older ones',
  },
  {
    type: /^vault_kv_secret_backend_v2$/,
    action: /update/,
    attributes: /^max_versions$/,
    sentence: 'the number of kept versions changes. If it becomes lower, Vault deletes older ones',
  },
  {
    type: new RegExp(`^(${typesAt('engine').join('|')})$`),
    action: /delete|replace/,
    sentence: 'Vault deletes everything in the secrets engine, and revokes its leases',
  },
  {
    type: new RegExp(`^(${typesAt('auth method').join('|')})$`),
    action: /delete|replace/,
    sentence: 'Vault revokes all tokens of the auth method',
  },
];

/** Sentences about what happens when the changes of a stack are applied. */
export function consequencesOf(part: string, changes: readonly ChangedResource[]): readonly string[] {
  const general = consequences
    .filter(({ type, action, attributes }) =>
      changes.some(
        (change) =>
          type.test(change.type) &&
          action.test(change.action) &&
          (!attributes || change.action !== 'update' || change.attributes.some(({ name }) => attributes.test(name))),
      ),
    )
    .map(({ sentence }) => sentence);
  const vault = changes.some(({ path, action }) => path === 'server/Release' && action === 'update');
  // Their metadata has `disable_delete`.
  const secrets = changes.flatMap(({ path, action }) => (action === 'delete' && secretAt(path)) || []);
  return [
    ...general,
    ...(part === 'vault-server' && vault
      ? ['Vault is deployed, not restarted. Next, run npx strongroom roll <environment>']
      : []),
    ...(secrets.length > 0 ? [`the values of ${secrets.join(', ')} stay in Vault`] : []),
  ];
}

/** Sentences about the values of Vault's release, by their names. */
const vaultValues: Readonly<Record<string, (before: string, after: string) => string>> = {
  'server.image.tag': (before, after) => `version ${before} becomes ${after}`,
  'server.ha.replicas': (before, after) => `${before} ${before === '1' ? 'node becomes' : 'nodes become'} ${after}`,
  'server.dataStorage.size': (before, after) => `data volumes of ${before} become ${after}`,
  'server.auditStorage.size': (before, after) => `audit volumes of ${before} become ${after}`,
  'server.resources.limits.memory': (before, after) => `${before} of memory for each node become ${after}`,
  'server.resources.requests.cpu': (before, after) => `${before} of CPU for each node become ${after}`,
};

/** What changes about Vault's servers, for example `5 nodes become 3`. */
export function vaultChanges(part: string, changes: readonly ChangedResource[]): readonly string[] {
  const release = part === 'vault-server' ? changes.find(({ path }) => path === 'server/Release') : undefined;
  return (release?.values ?? []).flatMap(({ name, before, after }) =>
    before && after ? (vaultValues[name]?.(before, after) ?? []) : [],
  );
}

/** The path of a deleted resource comes from its address: the name in Vault or, in older states, the construct path. */
function secretAt(path: string): string | undefined {
  return /\/metadata\/(.+)$/.exec(path)?.[1] ?? /\/kv\/(.+)\/Metadata$/.exec(path)?.[1]?.replaceAll('--', '/');
}
