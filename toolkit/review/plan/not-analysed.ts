import { isDeepStrictEqual } from 'node:util';
import { isHarmlessEndpoint } from '../../../checks/guardrails/rules/generic-endpoints';
import { statements } from '../../../checks/guardrails/rules/policy-statements';
import { objectsOf, printsItsValues } from '../../../checks/owners/kubernetes-objects';
import { isDeliveries } from '../../../checks/owners/namespaces';
import { groupBy } from '../../../constructs/vault/acl/group-by';
import { vaultResources } from '../../../constructs/vault/internal/kinds/lookup';
import type { SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import { leaves } from '../../../synth/terraform-json';
import type { Plan, ResourceChange } from '../../clients/terraform';
import { changedAttributes } from './changed-resource';
import { isNew } from './planned-stack';

type Found = readonly [environment: string, subject: string, text: string];

/** Stacks that Strongroom writes. The review has rules for their resources in AWS and Kubernetes. */
const ownParts =
  /^(bootstrap|network|seal|snapshots|cluster|platform|vault|vault-server|admission|gitops|monitoring|operations)$/;

/** A new stack lists this many resources of one type by name. */
const MOST_NAMED = 3;

/**
 * Lists the changes of a stack whose effect on access Strongroom does not compute. It quotes the program only, never the plan.
 *
 * @param listed Permissions that the review shows already. They are repeated only if there is more to say.
 */
export function notAnalysed(
  stack: SynthesizedStack,
  plan: Plan | undefined,
  listed: readonly Found[],
): readonly Found[] {
  if (!plan) return [];
  const { environment, part } = stack;
  const shown = new Set(listed.flatMap(([name, subject]) => (name === environment.name ? subject : [])));
  const changes = (plan.resource_changes ?? []).flatMap((change) => {
    // With count or for_each, an address ends with an index.
    const resource = stack.at(change.address.replace(/\[.*\]$/, ''));
    const verb = verbOf(change);
    if (!resource || !verb || change.address.startsWith('data.')) return [];
    if (ownParts.test(part) && !resource.type.startsWith('vault_')) return [];
    const subject = `${part}/${resource.path.replace(`${stack.name}/`, '').replace(/\/Resource$/, '')}`;
    const details = [...widePermissions(resource), ...(unknownObjects(resource, change) ?? [])];
    const isPlain = details.length === 0 && !isAnalysed(resource, change) && !shown.has(subject);
    return { subject, details, plain: isPlain ? `${resource.type} ${verb}` : undefined, type: resource.type };
  });
  const plain = groupBy(
    changes.filter((one) => one.plain),
    ({ type }) => type,
  );
  const counted = isNew(plan);
  return [
    ...changes.flatMap(({ subject, details }) => details.map((text): Found => [environment.name, subject, text])),
    ...[...plain].flatMap(([type, same]): readonly Found[] =>
      counted && same.length > MOST_NAMED
        ? [[environment.name, part, `is new, with ${same.length} of ${type}`]]
        : same.map(({ subject, plain }) => [environment.name, subject, plain!]),
    ),
  ];
}

/** Attributes that decide nothing about who can do what. */
const settings = /(^|_)(ttl|period|description|tune)$|^tags|^metadata$|_wo_version$/;

function verbOf(resource: ResourceChange): string | undefined {
  const { actions, importing } = resource.change;
  if (importing) return 'is imported';
  if (actions.includes('create')) return actions.length > 1 ? 'is replaced' : 'is created';
  const names = actions[0] === 'update' ? changedAttributes(resource).filter((name) => !settings.test(name)) : [];
  return names.length > 0 ? `changes its ${names.join(', ')}` : undefined;
}

function isAnalysed(resource: SynthesizedElement, change: ResourceChange): boolean {
  const { type, config } = resource;
  if (type === 'vault_generic_endpoint') return isHarmlessEndpoint(String(config['path']));
  if (type === 'vault_pki_secret_backend_config_acme') return config['enabled'] === false;
  if (type === 'helm_release') return unknownObjects(resource, change) !== undefined;
  return type === 'terraform_data' || vaultResources.get(type)?.analysed === true;
}

/** Kinds that give no access. */
const harmless = /^(ServiceAccount|Service|PodDisruptionBudget|HorizontalPodAutoscaler|ConfigMap)$/;
/** Kinds of deliveries, whose copies of secrets are listed as gains. */
const delivering =
  /^(Deployment|VaultAuth|Vault(Static|Dynamic|PKI)Secret|(Cluster)?SecretStore|ExternalSecret|SecretProviderClass|Issuer|Certificate)$/;

/** Returns a text for each new or changed object of a release that can give access. Returns undefined if its objects are unknown. */
function unknownObjects(resource: SynthesizedElement, { change }: ResourceChange): readonly string[] | undefined {
  const { type, config } = resource;
  const objects = type === 'helm_release' && printsItsValues(config) ? objectsOf(config) : undefined;
  const before = (objects && change.before && objectsOf(change.before)) || [];
  return objects
    ?.filter(({ kind }) => !harmless.test(kind) && !(isDeliveries(resource) && delivering.test(kind)))
    .filter((object) => !before.some((old) => isDeepStrictEqual(old, object)))
    .map(({ kind, name, namespace }) => {
      const existed = before.some((old) => old.kind === kind && old.name === name && old.namespace === namespace);
      return `${kind} ${namespace ? `${namespace}/` : ''}${name} ${existed ? 'changes' : 'is created'}`;
    });
}

/** Returns a text for each statement of an IAM policy that names its resources by a pattern, and for a policy that is attached. */
function widePermissions({ type, config }: SynthesizedElement): readonly string[] {
  if (!type.startsWith('aws_iam_')) return [];
  return leaves(config).flatMap(({ name, value }) => {
    if (/^(managed_)?policy_arns?$/.test(name)) return String(value).startsWith('arn:') ? `attaches ${value}` : [];
    return (name === 'policy' ? (statements(value) ?? []) : []).flatMap(({ allows, actions, resources }) => {
      const wide = resources.filter(isWide);
      if (!allows || wide.length === 0) return [];
      return `allows ${actions.join(', ') || 'all but a few actions'} on every resource that matches ${wide.join(' or ')}`;
    });
  });
}

/** The objects of one bucket, the streams of one log group and the suffix of one secret are not wide. */
function isWide(arn: string): boolean {
  return /[*?]/.test(arn.replace(/^(arn:[\w-]+:s3:::[^/]+)\/.*|(:log-group:[^:]+):.*|(:secret:.+)-\?{6}$/, '$1$2$3'));
}
