// The names by which Kubernetes and AWS know the objects of Terraform's resources. Addresses in deployed states follow from these
// rows, so a row must never change its result. New rows are safe: their resources get a `moved` block.
// Vault's resources are in constructs/vault/internal/kinds.

/**
 * Types of resources, the path of their objects, and what messages call them.
 *
 * In a path, `{a=b}` is the argument `a`, else the provider's default `b`. `$1` is a group of the expression for types.
 */
type Kind = readonly [types: RegExp, path: string, noun?: string];

/** The first row that matches a type applies. Types without a row have no name that the program decides. */
export const kinds: readonly Kind[] = [
  [/^helm_release$/, 'helm:{namespace=default}/{name}', 'Helm release'],
  [
    /^kubernetes_(namespace|cluster_role|cluster_role_binding|\w+_class|\w+_webhook_configuration|persistent_volume)(?:_v\d\w*)?$/,
    'kubernetes:$1/{metadata.name}',
    '$1',
  ],
  [
    /^kubernetes_(config_map|cron_job|daemon_?set|deployment|ingress|job|limit_range|network_policy|persistent_volume_claim|pod|pod_disruption_budget|resource_quota|role|role_binding|secret|service|service_account|stateful_set)(?:_v\d)?$/,
    'kubernetes:$1/{metadata.namespace=default}/{metadata.name}',
    '$1',
  ],
  [/^aws_iam_(role|policy)$/, 'iam:$1/{name}', 'IAM $1'],
  [/^aws_iam_role_policy$/, 'iam:role/{role}/policy/{name}', 'inline policy'],
  [/^aws_iam_role_policy_attachment$/, 'iam:role/{role}/attached/{policy_arn}'],
  [/^aws_eks_pod_identity_association$/, 'eks:pod-identity/{cluster_name}/{namespace}/{service_account}'],
];

/** Paths whose last part Vault or IAM reads without regard to case. */
export const caseless =
  /^(sys\/policies\/acl|sys\/config\/auditing\/request-headers|auth\/.+\/(?:role|certs|map\/teams|map\/users)|identity\/(?:group|entity)\/name|iam:role|iam:policy)\/(.+)$/;
