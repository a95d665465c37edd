import { policiesOf } from '../../../checks/access/principals';
import type { Waiver } from '../../../config/waiver';
import { Acl } from '../../../constructs/vault/acl/acl';
import { groupBy } from '../../../constructs/vault/acl/group-by';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { counted, paragraph, printable } from '../../text';
import type { Adoption } from './adoption';

/** Returns a figure for each kind of adopted object: `2 mounts, 1 policy`. */
export function adoptedText({ adopted }: Adoption): string {
  const nouns = [...adopted.values()];
  return ['mount', 'secret', 'key', 'policy', 'role']
    .flatMap((noun) => (nouns.includes(noun) ? counted(nouns.filter((one) => one === noun).length, noun) : []))
    .join(', ')
    .replace('policys', 'policies');
}

/** Returns the objects that stay outside the tenant, below their reasons. */
export function leftAloneLines({ leftAlone }: Adoption): readonly string[] {
  if (leftAlone.size === 0) return [];
  return [
    '\nLeft alone:',
    ...[...groupBy(leftAlone, ([, reason]) => reason)].flatMap(([reason, same]) => [
      ...paragraph('  ', printable(reason)),
      ...paragraph(
        '    ',
        same
          .map(([path]) => printable(path))
          .sort()
          .join(', '),
      ),
    ]),
  ];
}

export function waiverLines(waivers: readonly Waiver[]): readonly string[] {
  if (waivers.length === 0) return [];
  return [
    `\nFindings of guardrails, waived until ${waivers[0]!.expires}:`,
    ...waivers.map(({ rule, at }) => `  ${rule} ${at}`),
  ];
}

/** Returns what the first apply does. */
export function firstApplyLines({ adopted }: Adoption): readonly string[] {
  const nouns = new Set(adopted.values());
  const effects = [
    ...(nouns.has('policy')
      ? ['Policies get a sorted text without comments. Their rules were compared with Vault, and are equal.']
      : []),
    ...(nouns.has('secret') ? ['Secrets get the label fields. Their values, versions and other metadata stay.'] : []),
  ];
  return [
    "\nThe first apply imports these objects, and changes nobody's access:",
    ...[...effects, 'strongroom apply refuses any other change to them, so apply before you edit the tenant.'].flatMap(
      (one) => paragraph('  - ', one),
    ),
  ];
}

/**
 * Returns the next steps. A plan reads what it imports, but the policies of CI get a new folder of mounts only with an apply.
 *
 * @param before Stacks of the environment without the tenant.
 */
export function nextSteps(
  environment: string,
  before: readonly SynthesizedStack[],
  { adopted }: Adoption,
): readonly string[] {
  const acl = new Acl([...policiesOf(before).values()].filter(({ name }) => name === 'ci-plan'));
  const closed = [...adopted.keys()].find((path) => !acl.decide({ path, op: 'read' }).allowed);
  const review = `Commit the files, and review the plan: npx strongroom plan ${environment}`;
  if (closed === undefined) return [`\n${review}`];
  return [
    `\nCI cannot read ${closed} yet. First extend its policies: npx strongroom apply ${environment} vault`,
    review,
  ];
}
