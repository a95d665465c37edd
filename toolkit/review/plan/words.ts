import { counted } from '../../text';
import type { ChangedResource } from './changed-resource';
import { type Fact, facts, type NotAppliedStack, type Review, type ReviewedStack } from './review';
import type { ChangedAttribute } from './shown-value';

/** Facts under a title. */
export interface Section {
  readonly title: string;
  readonly facts: readonly Fact[];
}

/** For example `3 of 12 stacks change, 2 resources are deleted or replaced`. */
export function headline(review: Review): string {
  const count = review.notApplied?.length ?? 0;
  if (count === 0) return planCounts(review);
  return `${counted(count, 'stack')} ${count === 1 ? 'is' : 'are'} not applied; in the plan, ${planCounts(review)}`;
}

function planCounts({ stacks, leftOut = [] }: Review): string {
  const changed = stacks.filter(hasChanges).length;
  const lost = stacks.flatMap(({ changes }) => changes).filter(({ action }) => /delete|replace/.test(action)).length;
  const [waiting, failed] = [
    stacks.filter(({ afterWave }) => afterWave !== undefined).length,
    stacks.filter(({ problem }) => problem !== undefined).length,
  ];
  return [
    `${changed} of ${counted(stacks.length + leftOut.length, 'stack')} ${changed === 1 ? 'changes' : 'change'}`,
    ...(lost > 0 ? [`${counted(lost, 'resource')} ${lost === 1 ? 'is' : 'are'} deleted or replaced`] : []),
    ...(waiting > 0 ? [`${waiting} cannot be planned yet`] : []),
    ...(failed > 0 ? [`${failed} could not be planned`] : []),
    ...(leftOut.length > 0 ? [`${leftOut.length} left out as not affected`] : []),
  ].join(', ');
}

export function hasChanges({ changes, outputs }: ReviewedStack): boolean {
  return changes.length > 0 || outputs > 0;
}

const reasons: Readonly<Record<NotAppliedStack['reason'], string>> = {
  changed: 'has changed',
  new: 'is not deployed',
  removed: 'was removed from the program, and still has its resources',
  unknown: 'may have changed, because no complete apply of its state is recorded',
};

/** What a person must decide, in the order of its weight. Never folded, and never left out. */
export function decisions(review: Review): readonly Section[] {
  const { gains, escalations, lostAccess, losses, permissions, notAnalysed = [], notApplied = [] } = review;
  return [
    {
      title: 'Not applied with this plan',
      facts: facts(notApplied.map(({ environment, part, reason }) => [environment, part, reasons[reason]])),
    },
    { title: 'Gains access to Vault', facts: gains },
    { title: 'Can now escalate privileges', facts: escalations },
    { title: 'Deleted or replaced', facts: losses },
    { title: 'Loses access to Vault', facts: lostAccess },
    { title: 'Other permissions that change', facts: permissions },
    { title: 'Effect on access not analysed', facts: notAnalysed },
  ].filter(({ facts }) => facts.length > 0);
}

/** What happens beside the changes. */
export function afterwards({ consequences }: Review): readonly Section[] {
  return consequences.length > 0 ? [{ title: 'When it is applied', facts: consequences }] : [];
}

/** Sentences about what is missing in the review. */
export function gaps({ accessUnknown, stacks, base, leftOut = [], notApplied = [] }: Review): readonly string[] {
  return [
    ...(notApplied.length > 0
      ? [
          'A change in a stack that is not applied has no effect, so revoked access still works. Only a plan of that stack shows all its changes.',
        ]
      : []),
    ...(leftOut.length > 0
      ? [
          'Stacks that are left out are the same as at their last apply. Only a plan of all stacks shows what was changed by hand.',
        ]
      : []),
    ...(base === undefined
      ? []
      : [
          `This compares the program with ${base}, without credentials. Only a plan of Terraform shows all replacements, and what else differs in AWS and Vault.`,
        ]),
    ...manyMoves(stacks),
    ...accessUnknown.map(
      (name) => `${name}: who gains access is unknown, because the state has invalid policies or logins.`,
    ),
    ...stacks.flatMap(({ name, problem }) => (problem ? `${name}: ${problem}` : [])),
    ...(stacks.some(({ afterWave }) => afterWave !== undefined)
      ? ['Stacks that cannot be planned yet are not part of this. Apply the wave before them, then plan again.']
      : []),
  ];
}

/** More moves than this take one sentence, instead of a line each. */
const LISTED_MOVES = 10;

function manyMoves(stacks: readonly ReviewedStack[]): readonly string[] {
  const counts = stacks.map(({ changes }) => changes.filter(({ action }) => action === 'move').length).filter(Boolean);
  const total = counts.reduce((sum, count) => sum + count, 0);
  return total > LISTED_MOVES
    ? [
        `${total} resources in ${counted(counts.length, 'stack')} only move to new addresses in the state. Their objects stay as they are.`,
      ]
    : [];
}

/** Commands that apply exactly the plans of this review, and those for the stacks that it does not apply. */
export function commands({ environments, saved = {}, notApplied = [] }: Review): readonly string[] {
  return [
    ...Object.entries(saved).map(
      ([name, digest]) => `To apply it, run npx strongroom apply ${name} --saved --digest ${digest}`,
    ),
    ...environments.flatMap((name) =>
      manualSteps(
        name,
        notApplied.filter(({ environment }) => environment === name),
      ),
    ),
    ...(notApplied.some(({ reason }) => reason === 'removed')
      ? ['To destroy a removed stack, see docs/operation/destroy.md']
      : []),
  ];
}

function manualSteps(environment: string, stacks: readonly NotAppliedStack[]): readonly string[] {
  const parts = stacks.filter(({ reason }) => reason !== 'removed').map(({ part }) => part);
  const others = parts.filter((part) => part !== 'bootstrap').join(' ');
  return [
    ...(parts.includes('bootstrap') ? [`An administrator must run npx strongroom bootstrap ${environment}`] : []),
    ...(others
      ? [`Plan and apply the rest of ${environment} yourself. Start with npx strongroom plan ${environment} ${others}`]
      : []),
  ];
}

const signs: Readonly<Record<ChangedResource['action'], string>> = {
  ...{ create: '+', import: '←', move: '→', update: '~' },
  ...{ replace: '±', delete: '−', forget: '×' },
};

/** For example `+1 ~4 −2`. */
function cell(stack: ReviewedStack | undefined): string {
  if (!stack) return '';
  if (stack.problem !== undefined) return 'failed';
  if (stack.afterWave !== undefined) return `after wave ${stack.afterWave}`;
  const counts = Object.entries(signs).flatMap(([action, sign]) => {
    const count = stack.changes.filter(
      (change) => change.action === action || (change.also === action && action === 'import'),
    ).length;
    return count > 0 ? `${sign}${count}` : [];
  });
  return counts.join(' ') || (stack.outputs > 0 ? 'outputs' : '-');
}

/** Rows of parts with a change, a wait or a failure in any environment: wave, part, a cell for each environment. */
export function rows({ environments, stacks }: Review): readonly (readonly [number, string, ...string[]])[] {
  const shown = stacks.filter((stack) => cell(stack) !== '-').sort((a, b) => a.wave - b.wave);
  return [...new Set(shown.map(({ part }) => part))].map((part) => {
    const own = environments.map((name) => stacks.find((one) => one.part === part && one.environment === name));
    return [shown.find((one) => one.part === part)!.wave, part, ...own.map(cell)] as const;
  });
}

/** Changed resources of a part, said once for the environments in which they are the same. */
export function details({
  stacks,
  notApplied = [],
}: Review): readonly { readonly title: string; readonly lines: readonly string[] }[] {
  const groups = new Map<string, Pick<ReviewedStack, 'environment' | 'part' | 'changes' | 'isNew'>[]>();
  // The changes of `bootstrap` are in `stacks` too.
  const compared = notApplied
    .filter(({ part }) => part !== 'bootstrap')
    .map((stack) => ({ changes: [], ...stack, isNew: false }));
  const withMoves = manyMoves(stacks).length === 0;
  const listed = [...stacks, ...compared].map((stack) => ({
    ...stack,
    changes: stack.changes.filter(({ action }) => withMoves || action !== 'move'),
  }));
  for (const stack of listed.filter(({ changes }) => changes.length > 0)) {
    const key = JSON.stringify([stack.part, stack.changes]);
    groups.set(key, [...(groups.get(key) ?? []), stack]);
  }
  return [...groups.values()].map((same) => ({
    title: `${same[0]!.part} in ${same.map(({ environment }) => environment).join(', ')}`,
    lines: same[0]!.isNew ? countsByType(same[0]!.changes) : same[0]!.changes.map(resourceLine),
  }));
}

/** Lists the resources of a new stack by type, because their names are in its code. */
function countsByType(changes: readonly ChangedResource[]): readonly string[] {
  const types = changes.map(({ type }) => type);
  return [...new Set(types)].map((type) => `${signs.create} ${types.filter((one) => one === type).length} ${type}`);
}

/** Of the values of a release without a shown value, a line names this many. */
const LISTED_VALUES = 8;

/** For example `~ unseal-key (aws_kms_key): deletion_window_in_days 30 → 20`. */
export function resourceLine({ action, path, type, attributes, values = [], also }: ChangedResource): string {
  const text = ({ name, before, after }: ChangedAttribute) =>
    before !== undefined && after !== undefined ? `${name} ${before} → ${after}` : name;
  const named = values.filter(({ before }) => before === undefined);
  const inside = [
    ...[...values.filter((value) => !named.includes(value)), ...named.slice(0, LISTED_VALUES)].map(text),
    ...(named.length > LISTED_VALUES ? [`${named.length - LISTED_VALUES} more`] : []),
  ];
  const changed = [attributes.map(text).join(', '), inside.join(', ')].filter(Boolean).join(': ');
  return `${signs[action]} ${path} (${type}${also ? `, ${also === 'move' ? 'moved' : 'imported'}` : ''})${changed && `: ${changed}`}`;
}

/** Environments of a fact, unless it is true in all. */
export function where({ environments }: Fact, review: Review): string {
  return environments.length === review.environments.length ? '' : ` (${environments.join(', ')})`;
}
