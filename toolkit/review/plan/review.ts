import { vaultResources } from '../../../constructs/vault/internal/kinds/lookup';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { waves } from '../../../synth/waves';
import { type ChangedResource, changedResources } from './changed-resource';
import { consequencesOf, vaultChanges } from './consequences';
import { notAnalysed } from './not-analysed';
import { plannedAccess } from './planned-access';
import { plannedDeliveries } from './planned-deliveries';
import { isNew, type PlannedStack } from './planned-stack';

/** A fact that needs the decision of a person, with all environments that share it. */
export interface Fact {
  readonly subject: string;
  readonly text: string;
  readonly environments: readonly string[];
}

export interface ReviewedStack {
  readonly name: string;
  readonly environment: string;
  /** Name without the environment. */
  readonly part: string;
  readonly wave: number;
  readonly changes: readonly ChangedResource[];
  /** Number of outputs that change. */
  readonly outputs: number;
  /** Whether nothing of it exists yet. */
  readonly isNew: boolean;
  /** Wave after which it can be planned. Present if its plan would be wrong now. */
  readonly afterWave?: number;
  /** Why it could not be planned. */
  readonly problem?: string;
}

/** A stack that may differ from what is deployed, and that the plans of a review do not apply. */
export interface NotAppliedStack extends Pick<ReviewedStack, 'name' | 'environment' | 'part'> {
  /** `unknown`: no record shows which version of the stack is deployed. */
  readonly reason: 'changed' | 'new' | 'removed' | 'unknown';
  /** Differences from the commit of `--since`, if there are any. The facts of the review include them. */
  readonly changes?: readonly ChangedResource[];
}

/** Everything that `strongroom plan` reports. It has no values of plans, except those that {@link shownValue} allows. */
export interface Review {
  readonly environments: readonly string[];
  /** Who gains access to what. */
  readonly gains: readonly Fact[];
  readonly escalations: readonly Fact[];
  /** Principals that no longer exist, and those that lose some of their access. */
  readonly lostAccess: readonly Fact[];
  /** Resources that are deleted or replaced. */
  readonly losses: readonly Fact[];
  /** Permissions that change outside Vault's policies and logins. Their text is in the code. */
  readonly permissions: readonly Fact[];
  /** Changes whose effect on access is not computed. Absent in the reviews of earlier versions. */
  readonly notAnalysed?: readonly Fact[];
  /** What happens when the changes are applied, by stack. */
  readonly consequences: readonly Fact[];
  /** Environments whose access cannot be compared. */
  readonly accessUnknown: readonly string[];
  readonly stacks: readonly ReviewedStack[];
  /** Names of the stacks that were not planned, because no change affects them. Present with `--affected`. */
  readonly leftOut?: readonly string[];
  /** Stacks that someone must apply or destroy separately. They do not affect the exit code. Absent with `base`. */
  readonly notApplied?: readonly NotAppliedStack[];
  /** Digests of the saved plans, by environment. Absent if they were not saved. */
  readonly saved?: Readonly<Record<string, string>>;
  /** Branch or commit that the program was compared with. Absent if the changes are Terraform's plans. */
  readonly base?: string;
}

/**
 * Reviews the plans of stacks.
 *
 * @param all All stacks of the environments.
 * @param planned Outcomes by name of stack. Only these stacks are in the review.
 * @param removed Stacks that the program no longer has. @default - none
 * @param leftOut Names of stacks that needed no plan. Their environments are in the review too. @default - none
 */
export function review(
  all: readonly SynthesizedStack[],
  planned: ReadonlyMap<string, PlannedStack>,
  removed: readonly SynthesizedStack[] = [],
  leftOut: readonly string[] = [],
): Review {
  const waveOf = new Map(waves(all).flatMap((wave, index) => wave.map(({ name }) => [name, index + 1])));
  const reviewed = all
    .filter(({ name }) => planned.has(name))
    .map((stack) => reviewedStack(stack, planned.get(stack.name)!, waveOf));
  const covered = all.filter(({ name }) => planned.has(name) || leftOut.includes(name));
  const environments = [...new Set(covered.map(({ environment }) => environment.name))];
  const plans = new Map([...planned].flatMap(([name, one]) => ('plan' in one ? [[name, one.plan] as const] : [])));
  const access = environments.map((name) => ({
    name,
    change: plannedAccess(
      all.filter(({ environment }) => environment.name === name),
      plans,
    ),
  }));
  const inAccess = (kind: 'gains' | 'escalations' | 'losses') =>
    access.flatMap(({ name, change }) => (change?.[kind] ?? []).map(({ who, access }) => [name, who, access] as const));
  const deliveries = all.map((stack) => ({
    name: stack.environment.name,
    ...plannedDeliveries(stack, plans.get(stack.name)),
  }));
  const inDeliveries = (kind: 'gains' | 'losses') =>
    deliveries.flatMap((one) => one[kind].map((fact) => [one.name, ...fact] as const));
  const newStacks = reviewed.flatMap(({ environment, part, changes, isNew }) => {
    const count = changes.filter(permissionOf).length;
    return isNew && count > 0 ? [[environment, part, `is new, with ${count} roles, policies and rules`] as const] : [];
  });
  const inResources = (
    textOf: (change: ChangedResource) => string | undefined,
    matches: (stack: ReviewedStack) => boolean = () => true,
  ) =>
    reviewed.filter(matches).flatMap(({ environment, part, changes }) =>
      changes.flatMap((change) => {
        const text = textOf(change);
        return text ? [[environment, `${part}/${change.path}`, text] as const] : [];
      }),
    );
  const permissions = [...newStacks, ...inResources(permissionOf, ({ isNew }) => !isNew)];
  return {
    environments,
    gains: facts([...inAccess('gains'), ...inDeliveries('gains')]),
    escalations: facts(inAccess('escalations')),
    lostAccess: facts([
      ...access.flatMap(({ name, change }) => (change?.gone ?? []).map((who) => [name, who, 'all'] as const)),
      ...inAccess('losses'),
    ]),
    losses: facts([
      ...removed.map(
        ({ environment, part }) =>
          [
            environment.name,
            part,
            'is no longer in the program, and continues to exist. Destroy it first: docs/operation/destroy.md',
          ] as const,
      ),
      ...inResources(lossOf),
      ...inDeliveries('losses'),
    ]),
    permissions: facts(permissions),
    notAnalysed: facts(all.flatMap((stack) => notAnalysed(stack, plans.get(stack.name), permissions))),
    consequences: facts(
      reviewed.flatMap(({ environment, part, changes }) => [
        ...vaultChanges(part, changes).map((text) => [environment, 'Vault', text] as const),
        ...consequencesOf(part, changes).map((text) => [environment, part, text] as const),
      ]),
    ),
    accessUnknown: access.flatMap(({ name, change }) => (change ? [] : name)),
    stacks: reviewed,
  };
}

function reviewedStack(
  stack: SynthesizedStack,
  planned: PlannedStack,
  waveOf: ReadonlyMap<string, number>,
): ReviewedStack {
  const { name, part } = stack;
  const common = {
    name,
    environment: stack.environment.name,
    part,
    wave: waveOf.get(name)!,
    changes: [],
    outputs: 0,
    isNew: false,
  };
  if ('problem' in planned) return { ...common, problem: planned.problem };
  if ('waitsFor' in planned) {
    return { ...common, afterWave: Math.max(...planned.waitsFor.map((one) => waveOf.get(one)!)) };
  }
  const outputs = Object.values(planned.plan.output_changes ?? {}).filter(({ actions }) => actions.join() !== 'no-op');
  return {
    ...common,
    changes: changedResources(stack, planned.plan),
    outputs: outputs.length,
    isNew: isNew(planned.plan),
  };
}

/** Merges what is the same in several environments, apart from their names. Then merges paths with the same capabilities. */
export function facts(
  found: readonly (readonly [environment: string, subject: string, text: string])[],
): readonly Fact[] {
  const byText = grouped(found, ([environment, ...texts]) =>
    JSON.stringify(texts).replaceAll(`strongroom-${environment}`, 'strongroom-<environment>'),
  );
  const merged = [...byText].map(([common, same]): Fact => {
    const environments = [...new Set(same.map(([environment]) => environment))];
    const [subject = '', text = ''] = environments.length > 1 ? JSON.parse(common) : same[0]!.slice(1);
    return { subject, text, environments };
  });
  const verb = ({ text }: Fact) => /^[a-z, ]+ on (?=\S+$)/.exec(text)?.[0];
  const byVerb = grouped(merged, (fact) => JSON.stringify({ ...fact, text: verb(fact) ?? fact.text }));
  return [...byVerb.values()].map(([first, ...others]) => ({
    ...first!,
    text: [first!.text, ...others.map((fact) => fact.text.slice(verb(fact)!.length))].join(', '),
  }));
}

function grouped<T>(items: readonly T[], keyOf: (item: T) => string): ReadonlyMap<string, readonly T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return groups;
}

const verbs: Readonly<Partial<Record<ChangedResource['action'], string>>> = {
  delete: 'is deleted',
  replace: 'is replaced',
  forget: 'is removed from the state, and continues to exist',
};

function lossOf({ action, type, attributes }: ChangedResource): string | undefined {
  const causes = attributes.map(({ name }) => name).join(', ');
  return verbs[action] && `${type} ${verbs[action]}${causes && ` because of ${causes}`}`;
}

const permissionTypes = new RegExp(
  [
    'aws_iam_(?!instance)',
    'aws_\\w+_policy$',
    'aws_kms_grant',
    'aws_eks_(access|pod_identity)_',
    'aws_s3_bucket_(acl|public_access_block|object_lock|replication)',
    'aws_\\w*security_group_(ingress_)?rule',
    // Labels of namespaces open connections, and annotations of service accounts name IAM roles.
    'kubernetes_((cluster_)?role|namespace|network_policy|service|ingress|\\w+_webhook)',
  ].join('|'),
);
/** Helm releases with admission rules. */
const permissionReleases = /^(admission|node-isolation|public-ingress|release-policy)\//;
const permissionAttributes = /^(policy|assume_role_policy|inline_policy|ingress|vpc_config)$/;
const vaultSettings = /(^|_)(ttl|period|description|tune)$/;

function permissionOf({ action, type, path, attributes }: ChangedResource): string | undefined {
  if (action === 'delete' || action === 'forget' || action === 'move') return undefined;
  const changed = attributes.map(({ name }) => name).filter((name) => !/^tags/.test(name));
  const changes = (names: readonly string[]) =>
    names.length > 0 ? `${type} changes its ${names.join(', ')}` : undefined;
  if (vaultResources.get(type)?.setsPermissions) return changes(changed.filter((name) => !vaultSettings.test(name)));
  if (type === 'aws_secretsmanager_secret' && attributes.some(({ name }) => name === 'tags')) {
    return "the holder's key or the threshold changes";
  }
  if (type === 'helm_release' && permissionReleases.test(path)) {
    return action === 'create' ? `${type} is created` : changes(changed);
  }
  if (!/^(aws|kubernetes)_/.test(type)) return undefined;
  if (action === 'create') return permissionTypes.test(type) ? `${type} is created` : undefined;
  return changes(permissionTypes.test(type) ? changed : changed.filter((name) => permissionAttributes.test(name)));
}
