import { setTimeout as sleep } from 'node:timers/promises';
import { type Finding, ok } from '../../../checks/compliance/finding';
import { VaultRefusal } from '../../clients/vault';
import type { EnvironmentContext } from '../../context';
import type { Check, CheckContext, CheckReport, Result } from './check';
import { account, state } from './checks/account';
import { auditLogs } from './checks/audit-logs';
import { certificate } from './checks/certificate';
import { addOns, cluster, nodes, releases, volumes } from './checks/cluster';
import { compliance } from './checks/compliance';
import { recoveryShareCopies, sealKey, sealKeyReplica } from './checks/keys';
import { snapshotAge, snapshotCopyAge } from './checks/snapshots';
import { leases, tokens } from './checks/tokens';
import { raft, vault, vaultVersion } from './checks/vault';
import { whySkipped } from './skipped-checks';

/** All checks in the order of the report. Others depend on the first ones. */
export const checks: readonly Check[] = [
  ...[account, state, sealKey, sealKeyReplica, recoveryShareCopies],
  ...[cluster, addOns, nodes, volumes],
  ...[vault, raft, ...compliance, auditLogs, certificate, snapshotAge, snapshotCopyAge, tokens, leases],
  ...[vaultVersion, releases],
];

/** Checks the health of a deployed environment. Changes nothing. */
export function doctor(context: EnvironmentContext): Promise<CheckReport> {
  return checkEnvironment(context, checks);
}

/** Runs the checks that concern an environment, all at the same time. */
export async function checkEnvironment(context: EnvironmentContext, checks: readonly Check[]): Promise<CheckReport> {
  const { environment, io } = context;
  io.info(`Checking ${environment.name}`);
  const now = new Date();
  const wanted = checks.filter(({ concerns }) => concerns?.(environment) ?? true);
  return { results: await Promise.all(wanted.map((check) => runCheck(check, { ...context, now }))) };
}

/** Runs a check. If it fails or takes too long, its verdict is `unknown`. */
export async function runCheck(check: Check, context: CheckContext, timeoutSeconds = 60): Promise<Result> {
  const { id, why, persona } = check;
  const reason = whySkipped(id, context.environment);
  if (reason) return { check: id, why, ...ok(`skipped: ${reason}`) };
  const timeout = { verdict: 'unknown', found: `No answer within ${timeoutSeconds} s.` } as const;
  const finding = await Promise.race([check.run(context), sleep(timeoutSeconds * 1000, timeout, { ref: false })]).catch(
    (error: Error): Finding => {
      const denied = error instanceof VaultRefusal && error.status === 403;
      const token = context.identity.variables['VAULT_TOKEN'] ? 'VAULT_TOKEN' : 'The token in ~/.vault-token';
      const found = denied ? `${token} has no permission. Log in as ${persona}.` : error.message.split('\n')[0]!;
      return { verdict: 'unknown', found };
    },
  );
  return { check: id, why, ...finding };
}
