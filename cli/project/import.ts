import type { Waiver } from '../../config/waiver';
import { type ImportResult, importTenant } from '../../toolkit/project/import/import';
import { leftAloneLines } from '../../toolkit/project/import/left-alone';
import { counted, paragraph } from '../../toolkit/text';
import { projectContext } from '../context';

interface ImportFlags {
  readonly env?: string;
  readonly secrets?: boolean;
}

export async function importCommand(
  name: string,
  mounts: readonly string[],
  { env, secrets }: ImportFlags,
): Promise<void> {
  const result = await importTenant(projectContext(), { name, mounts, environment: env, withSecrets: secrets });
  const { address, environment, files, generated, waivers, byHand } = result;
  console.log(
    [
      `${name} adopts ${adoptedText(result)} of ${address} in ${environment}.`,
      `Wrote ${files.join(', ')}, and ${counted(generated, 'generated file')}.`,
      ...leftAloneLines(result),
      ...waiverLines(waivers),
      ...firstApplyLines(result),
      ...(byHand.length > 0 ? ['\nThese files cannot be changed safely by a program. Add:', ...byHand] : []),
      ...nextSteps(result),
    ].join('\n'),
  );
}

/** Returns a figure for each kind of adopted object: `2 mounts, 1 policy`. */
function adoptedText({ adopted }: ImportResult): string {
  const nouns = [...adopted.values()];
  return ['mount', 'secret', 'key', 'policy', 'role']
    .flatMap((noun) => (nouns.includes(noun) ? counted(nouns.filter((one) => one === noun).length, noun) : []))
    .join(', ')
    .replace('policys', 'policies');
}

function waiverLines(waivers: readonly Waiver[]): readonly string[] {
  if (waivers.length === 0) return [];
  return [
    `\nFindings of guardrails, waived until ${waivers[0]!.expires}:`,
    ...waivers.map(({ rule, at }) => `  ${rule} ${at}`),
  ];
}

/** Returns what the first apply does. */
function firstApplyLines({ adopted }: ImportResult): readonly string[] {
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

function nextSteps({ environment, deniedToCi }: ImportResult): readonly string[] {
  const review = `Commit the files, and review the plan: npx strongroom plan ${environment}`;
  if (deniedToCi === undefined) return [`\n${review}`];
  return [
    `\nCI cannot read ${deniedToCi} yet. First extend its policies: npx strongroom apply ${environment} vault`,
    review,
  ];
}
