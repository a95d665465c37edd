import { builtInWaivers } from '../../checks/guardrails/built-in-waivers';
import type { Waiver } from '../../config/waiver';
import { referenceRegion } from '../../toolkit/review/synth/monthly-cost';
import type { Outcome } from '../../toolkit/review/synth/report';
import { counted, paragraph, table } from '../../toolkit/text';
import { colour } from '../terminal/colour';

/** The summary shows no more, so that it fits one screen. */
const MOST_WARNINGS = 2;

/** The first two write policies, and the third reads snapshots. */
const expectedToEscalate = ['break-glass', 'ci-apply', 'vault-snapshot'];

const dash = colour.dim('-');
const findingsCell = (count: number) => (count > 0 ? colour.red(String(count)) : dash);

/**
 * Returns one row for each environment, and what needs attention.
 *
 * @param waivers Those of the project.
 */
export function summaryLines(outcomes: readonly Outcome[], waivers: readonly Waiver[]): readonly string[] {
  const rows = outcomes.map((outcome) => {
    const { name, region, account, stacks, access, findings } = outcome.report;
    const resources = stacks.reduce((sum, stack) => sum + stack.resources, 0);
    const size = [stacks.length, resources, access.principals];
    return [name, region, account, ...size, findingsCell(findings.length), totalCost(outcome).padStart(7)];
  });
  const examples = outcomes.filter((one) => one.examples > 0).map(({ report }) => report.name);
  const partial = outcomes.flatMap(({ report }) => (report.notChecked.length > 0 ? report.name : []));
  const [next] = waivers.map(({ expires }) => expires).sort();
  const warnings = groupedWarnings(outcomes);
  const hidden = warnings.length - MOST_WARNINGS;
  return [
    table(['environment', 'region', 'account', 'stacks', 'resources', 'principals', 'findings', '$/month'], rows),
    '',
    ...warnings.slice(0, MOST_WARNINGS).flat().map(colour.yellow),
    ...(hidden > 0 ? [colour.yellow(`And ${counted(hidden, 'more warning')}.`)] : []),
    ...[
      examples.length > 0 &&
        `Example values are left in ${examples.join(', ')}. To list them: npx strongroom preflight ${examples[0]}`,
      partial.length > 0 && `Some guardrails cannot be checked for the existing parts of ${partial.join(', ')}.`,
      escalationNote(outcomes),
      next && `The project has ${counted(waivers.length, 'waiver')}. The next one expires on ${next}.`,
      `${costNote(outcomes)} For every stack, warning and waiver: npx strongroom synth --details`,
    ].flatMap((note) => (note ? paragraph('', note) : [])),
  ];
}

/**
 * Returns a table of stacks for each environment, with all warnings and waivers.
 *
 * @param ofProject Waivers of the project.
 */
export function detailLines(outcomes: readonly Outcome[], ofProject: readonly Waiver[]): readonly string[] {
  const ofCheckov = [...builtInWaivers, ...ofProject].filter(({ rule }) => rule.startsWith('CKV'));
  const waivers = new Set([...outcomes.flatMap(({ report }) => report.waivers), ...ofCheckov]);
  return [
    ...outcomes.flatMap((outcome) => [...environmentLines(outcome), '']),
    ...[...waivers].flatMap(waiverLines),
    '',
    ...[escalationNote(outcomes), costNote(outcomes)].flatMap((note) => (note ? paragraph('', note) : [])),
  ];
}

function environmentLines(outcome: Outcome): readonly string[] {
  const { name, account, region, stacks, warnings, access, notChecked } = outcome.report;
  const rows = stacks.map((stack) => {
    const cost = outcome.costs.get(stack.name) ?? null;
    return [
      stack.wave,
      stack.name,
      stack.resources,
      findingsCell(stack.findings),
      stack.waived > 0 ? String(stack.waived) : dash,
      ...[stack.podRequests.cores, stack.podRequests.memoryGiB].map((amount) => Number(amount.toFixed(1)) || dash),
      cost === null ? '?' : Math.round(cost) || dash,
    ];
  });
  const cost = totalCost(outcome).replace(/^~?/, '$&$$');
  return [
    `${colour.bold(name)} ${colour.dim(`in ${region}, account ${account}, ${cost} a month`)}`,
    table(['wave', 'stack', 'resources', 'findings', 'waived', 'cores', 'GiB', '$/month'], rows),
    ...warnings.flatMap((warning) => paragraph('', warning, 2)).map(colour.yellow),
    ...[...new Set(notChecked.map((one) => one.for))].flatMap((part) => {
      const rules = notChecked.flatMap((one) => (one.for === part ? one.rule : []));
      return paragraph('', `Not checked for ${part}: ${rules.join(', ')}`, 2);
    }),
    `Vault: ${counted(access.principals, 'principal')}, ${counted(access.rules, 'rule')}`,
  ];
}

/** Returns the lines of each warning. One that several environments have is shown once. */
function groupedWarnings(outcomes: readonly Outcome[]): readonly (readonly string[])[] {
  const all = outcomes.flatMap(({ report, warnings }) =>
    warnings.map(({ at, message }) => ({ name: report.name, text: at ? `${at}: ${message}` : message })),
  );
  return [...new Set(all.map(({ text }) => text))].map((text) => {
    const names = new Set(all.filter((one) => one.text === text).map(({ name }) => name));
    return paragraph('', `Warning in ${[...names].join(', ')}: ${text}`, 2);
  });
}

function escalationNote(outcomes: readonly Outcome[]): string | undefined {
  const names = [...new Set(outcomes.flatMap(({ report }) => report.access.escalating))];
  if (names.length === 0) return undefined;
  const expected = expectedToEscalate.filter((name) => names.includes(name));
  const others = names.filter((name) => !expected.includes(name));
  return [
    `Escalation of privileges in Vault is expected of ${expected.join(', ')}.`,
    ...(others.length > 0 ? [`It is also possible for ${others.join(', ')}.`] : []),
    'To see how: npx strongroom access',
  ].join(' ');
}

/** Begins with `~` if the prices are those of another region. */
function totalCost({ report }: Outcome): string {
  const total = report.estimatedCost.monthly;
  if (total === null) return '?';
  const mark = report.stacks.some(({ monthlyCost }) => monthlyCost === null) ? '~' : '';
  return mark + Math.round(total).toLocaleString('en-US');
}

function costNote(outcomes: readonly Outcome[]): string {
  const has = (mark: string) => outcomes.some((outcome) => totalCost(outcome).startsWith(mark));
  return [
    'Costs are without traffic.',
    ...(has('~') ? [`~: with the prices of ${referenceRegion}, where Strongroom has none for the region.`] : []),
    ...(has('?') ? ['?: Strongroom has no price for an instance type.'] : []),
  ].join(' ');
}

function waiverLines(waiver: Waiver): readonly string[] {
  const { rule, at, reason, owner, expires } = waiver;
  const until = builtInWaivers.includes(waiver) ? '' : ` until ${expires}`;
  return [`${colour.yellow(rule)} waived at ${at}${until} by ${owner}`, ...paragraph('  ', reason)];
}
