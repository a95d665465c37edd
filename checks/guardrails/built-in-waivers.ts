import type { Waiver } from '../../config/waiver';

/** Exceptions that follow from Strongroom's design. A team cannot fix them, so they do not expire. */
export const builtInWaivers: readonly Waiver[] = [
  {
    rule: 'CKV_AWS_18',
    at: '*',
    reason: 'S3 cannot log to a bucket with a KMS key (SR-S3-02). CloudTrail records the use of the key.',
  },
  {
    rule: 'CKV_AWS_144',
    at: '*',
    reason: 'Snapshots are copied where seal.recoveryRegion is set. State files are of no use in another region.',
  },
  {
    rule: 'CKV2_AWS_57',
    at: '*',
    reason: 'The only secrets are recovery shares. Their holders rotate them: strongroom recovery rotate.',
  },
  {
    rule: 'SR-TLS-02',
    at: '*-monitoring/prometheus/BlackboxExporter',
    reason: 'It reads the date of a certificate, also of one that clients do not trust, and sends nothing.',
  },
  {
    rule: 'CKV_K8S_49',
    at: '*',
    reason:
      "Gatekeeper's role has a wildcard for resources of Gatekeeper's own API groups. Their names follow from its rules.",
  },
  // `synth --json` reports a date for every waiver.
].map((waiver) => ({ ...waiver, owner: 'Strongroom', expires: '9999-12-31' }));
