import { dump } from 'js-yaml';
import type { Waiver } from '../../config/waiver';
import { UserError } from '../../constructs/user-error';
import { builtInWaivers } from './built-in-waivers';
import { guardrails as builtIn } from './index';

/**
 * Refuses expired and incomplete waivers.
 *
 * @param today Date such as `2026-11-22`.
 * @throws UserError with a line for each mistake.
 */
export function validateWaivers(
  waivers: readonly Waiver[],
  today: string,
  guardrails: readonly { readonly id: string }[] = builtIn,
): void {
  const mistakes = waivers.flatMap((waiver) => {
    const mistake = mistakeIn(
      waiver,
      today,
      guardrails.map(({ id }) => id),
    );
    return mistake ? [`Waiver of ${waiver.rule} at '${waiver.at}': ${mistake}`] : [];
  });
  if (mistakes.length > 0) throw new UserError(mistakes.join('\n'));
}

/** IDs that Trivy reports for images. */
const vulnerabilityId = /^(CVE|GHSA|GO|DLA|DSA|TEMP|ALAS\w*|ELSA|RHSA|NSWG|PYSEC|RUSTSEC)-[\w:-]+$/;

function mistakeIn(
  { rule, at, reason, owner, expires }: Waiver,
  today: string,
  known: readonly string[],
): string | undefined {
  const isCheckov = /^CKV2?_[A-Z0-9]+_\d+$/.test(rule);
  const isVulnerability = vulnerabilityId.test(rule) && !known.includes(rule);
  if (!isCheckov && !isVulnerability && !known.includes(rule)) {
    return `There is no guardrail or Checkov check '${rule}'. docs/reference/guardrails.md lists the guardrails.`;
  }
  if (isCheckov && at !== '*') return `Checkov cannot skip a check for '${at}' only. Write '*', or fix the resource.`;
  if (!reason.trim() || !owner.trim())
    return 'The reason or the owner is empty. Write why the exception is acceptable, and who is responsible.';
  if (!/^\d{4}-\d{2}-\d{2}$/.test(expires) || Number.isNaN(Date.parse(expires))) {
    return `'${expires}' is not a date. Write the last day as 2027-06-30.`;
  }
  // The scan of images reports the vulnerability again. That must not stop other changes.
  if (expires < today && !isVulnerability) {
    return `It expired on ${expires}. Fix the findings and delete the waiver, or agree on a later date with ${owner}.`;
  }
  return undefined;
}

/** Whether `waiver` applies to the construct path `path`. */
export function covers(waiver: Waiver, path: string): boolean {
  const segments = path.split('/');
  return waiver.at.split('/').every((pattern, index) => {
    const text = pattern.split('*').map((literal) => literal.replace(/[.+?^${}()|[\]\\]/g, '\\$&'));
    return new RegExp(`^${text.join('.*')}$`).test(segments[index] ?? '');
  });
}

/** Content of `.checkov.yaml`, which makes Checkov use the same waivers. */
export function checkovConfig(waivers: readonly Waiver[]): string {
  const skipped = waivers.filter(({ rule }) => rule.startsWith('CKV'));
  const reasons = skipped.map((waiver) =>
    comment(
      `${waiver.rule} (${waiver.owner}${builtInWaivers.includes(waiver) ? '' : `, until ${waiver.expires}`}): ${waiver.reason}`,
    ),
  );
  const config = {
    framework: ['terraform_json'],
    compact: true,
    quiet: true,
    'skip-download': true,
    'skip-check': skipped.map(({ rule }) => rule),
  };
  return `# Written by \`npm start\` from the waivers of Strongroom and of strongroom.config.ts: change yours there.\n${reasons.join('')}${dump(config)}`;
}

/** Makes each line a YAML comment. YAML 1.1, which Checkov reads, has more line breaks than `\n`, and allows no control characters. */
function comment(text: string): string {
  const lines = text.split(/\r\n|[\n\r\u0085\u2028\u2029]/);
  return lines.map((line) => `# ${line.replace(/[\p{Cc}\ufffe\uffff]/gu, ' ')}\n`).join('');
}
