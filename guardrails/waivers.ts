import { dump } from 'js-yaml';
import { guardrails } from './index';

/** An accepted exception from a rule. It is part of every report, and expires. */
export interface Waiver {
  /** ID of a guardrail or of a Checkov check. */
  readonly rule: string;
  /**
   * Construct path such as `prod-network/endpoints`. The waiver also applies to everything below it. A `*` matches any text between slashes.
   * Waivers of Checkov checks need `*`, because Checkov cannot skip a check for a single path.
   */
  readonly at: string;
  /** Why the exception is acceptable. */
  readonly reason: string;
  /** Team or person who is responsible for the exception. */
  readonly owner: string;
  /** Last day, for example `2027-06-30`. */
  readonly expires: string;
}

export const waivers: readonly Waiver[] = [
  {
    rule: 'CKV_AWS_18',
    at: '*',
    reason: 'S3 cannot log to a bucket with a KMS key (SR-S3-02). CloudTrail records the use of the key.',
    owner: 'platform-team',
    expires: '2027-11-30',
  },
  {
    rule: 'CKV_AWS_144',
    at: '*',
    reason: 'Snapshots are copied to the recovery region. State files are of no use in another region.',
    owner: 'platform-team',
    expires: '2027-11-30',
  },
  {
    rule: 'CKV2_AWS_57',
    at: '*',
    reason: 'The only secrets are recovery shares. Their holders rotate them: strongroom recovery rotate.',
    owner: 'platform-team',
    expires: '2027-11-30',
  },
  {
    rule: 'SR-TLS-02',
    at: '*-monitoring/prometheus/BlackboxExporter',
    reason: 'It reads the date of a certificate, also of one that clients do not trust, and sends nothing.',
    owner: 'platform-team',
    expires: '2027-11-30',
  },
  {
    rule: 'CKV_K8S_49',
    at: '*',
    reason:
      "Gatekeeper's role has a wildcard for resources of Gatekeeper's own API groups. Their names follow from its rules.",
    owner: 'platform-team',
    expires: '2027-11-30',
  },
];

/**
 * Refuses expired and incomplete waivers.
 *
 * @param today Date such as `2026-11-22`.
 * @throws Error with a line for each mistake.
 */
export function validateWaivers(waivers: readonly Waiver[], today: string): void {
  const mistakes = waivers.flatMap((waiver) => {
    const mistake = mistakeIn(waiver, today);
    return mistake ? [`Waiver of ${waiver.rule} at '${waiver.at}': ${mistake}`] : [];
  });
  if (mistakes.length > 0) throw new Error(mistakes.join('\n'));
}

function mistakeIn({ rule, at, reason, owner, expires }: Waiver, today: string): string | undefined {
  const isCheckov = /^CKV2?_[A-Z0-9]+_\d+$/.test(rule);
  if (!isCheckov && !guardrails.some(({ id }) => id === rule)) {
    return `There is no guardrail or Checkov check '${rule}'. docs/guardrails.md lists the guardrails.`;
  }
  if (isCheckov && at !== '*') return `Checkov cannot skip a check for '${at}' only. Write '*', or fix the resource.`;
  if (!reason.trim() || !owner.trim())
    return 'The reason or the owner is empty. Write why the exception is acceptable, and who is responsible.';
  if (!/^\d{4}-\d{2}-\d{2}$/.test(expires) || Number.isNaN(Date.parse(expires))) {
    return `'${expires}' is not a date. Write the last day as 2027-06-30.`;
  }
  if (expires < today) {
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
  const reasons = skipped.map(
    ({ rule, reason, owner, expires }) => `# ${rule} (${owner}, until ${expires}): ${reason}\n`,
  );
  const config = {
    framework: ['terraform_json'],
    compact: true,
    quiet: true,
    'skip-download': true,
    'skip-check': skipped.map(({ rule }) => rule),
  };
  return `# Written by \`npm start\` from guardrails/waivers.ts: change it there.\n${reasons.join('')}${dump(config)}`;
}
