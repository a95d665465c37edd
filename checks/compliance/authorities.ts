import { X509Certificate } from 'node:crypto';
import type { ComplianceCheck } from './check';
import { failure, ok, warning } from './finding';

const DAY = 86_400_000;

/** Time to have the next generation signed, reviewed and applied. */
const NOTICE = 30 * DAY;

const dateOf = (time: number) => new Date(time).toISOString().slice(0, 10);

export const authority: ComplianceCheck = {
  id: 'authority',
  why: 'Vault refuses a certificate that would outlive its authority, so renewals fail long before the authority expires.',
  run: async (read, { environment, issuers = [] }, now) => {
    const failures: string[] = [];
    const warnings: string[] = [];
    const ends: number[] = [];
    for (const { mount, name, longestSeconds } of issuers) {
      // This endpoint needs no permission, so 403 means that the mount does not exist.
      const answer = await read(`${mount}/issuer/${name}/json`).catch((error: Error) => {
        if (!/: 403 |unable to find PKI issuer/.test(error.message)) throw error;
      });
      if (!answer) return failure(`${mount} has no issuer ${name}`, `run: npx strongroom apply ${environment}`);
      const { certificate, ca_chain: chain } = answer.data;
      // Clients reject a certificate as soon as one authority above it has expired.
      const expiry = Math.min(...[certificate, ...chain].map((pem) => Date.parse(new X509Certificate(pem).validTo)));
      const end = expiry - longestSeconds * 1000;
      // An authority with a short life must not be reported from its first day.
      const notice = Math.min(NOTICE, (end - Date.parse(new X509Certificate(certificate).validFrom)) / 3);
      const issuer = `${name} of ${mount}`;
      if (expiry <= now.getTime()) failures.push(`${issuer} expired on ${dateOf(expiry)}`);
      else if (end <= now.getTime()) failures.push(`${issuer} has issued no full lifetimes since ${dateOf(end)}`);
      else if (end - notice <= now.getTime())
        warnings.push(`${issuer} issues full lifetimes only until ${dateOf(end)}`);
      ends.push(end);
    }
    const fix =
      'add a generation and make it the default, as docs/operation/changes.md describes; check the expiry of its root too';
    if (failures.length > 0) return failure([...failures, ...warnings].join(', '), fix);
    if (warnings.length > 0) return warning(warnings.join(', '), fix);
    return ok(ends.length > 0 ? `full lifetimes until ${dateOf(Math.min(...ends))}` : 'no authority has roles');
  },
};
