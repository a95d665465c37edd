import { setTimeout as sleep } from 'node:timers/promises';
import { type Finding, ok } from '../../../checks/compliance/finding';
import { synthesizeOne } from '../../../synth/synthesize';
import { VaultRefusal } from '../../clients/vault';
import type { Check, Context, Result } from './check';
import { account, state } from './checks/account';
import { auditLogs } from './checks/audit-logs';
import { certificate } from './checks/certificate';
import { addOns, cluster, nodes, releases, volumes } from './checks/cluster';
import { compliance } from './checks/compliance';
import { recoveryShareCopies, sealKey, sealKeyReplica } from './checks/keys';
import { snapshotAge, snapshotCopyAge } from './checks/snapshots';
import { leases, tokens } from './checks/tokens';
import { raft, vault, vaultVersion } from './checks/vault';
import { reportLines } from './report';
import { whySkipped } from './skipped-checks';

/** All checks in the order of the report. Others depend on the first ones. */
export const checks: readonly Check[] = [
  ...[account, state, sealKey, sealKeyReplica, recoveryShareCopies],
  ...[cluster, addOns, nodes, volumes],
  ...[vault, raft, ...compliance, auditLogs, certificate, snapshotAge, snapshotCopyAge, tokens, leases],
  ...[vaultVersion, releases],
];

export interface CheckOptions {
  readonly json?: boolean;
  readonly strict?: boolean;
}

export function doctor(name: string, options: CheckOptions): Promise<void> {
  return checkEnvironment(name, checks, options);
}

/** Runs checks at the same time, and prints their findings. */
export async function checkEnvironment(name: string, checks: readonly Check[], options: CheckOptions): Promise<void> {
  const { environment, stacks } = synthesizeOne(name);
  console.error(`Checking ${name}`);
  const context = { environment, stacks, variables: process.env, now: new Date() };
  const wanted = checks.filter(({ concerns }) => concerns?.(environment) ?? true);
  printResults(await Promise.all(wanted.map((check) => runCheck(check, context))), options);
}

/** Prints findings, and sets the exit code. */
export function printResults(results: readonly Result[], { json, strict }: CheckOptions): void {
  process.exitCode = exitCode(results, strict);
  console.log(json ? JSON.stringify(results, null, 2) : reportLines(results).join('\n'));
}

/** Runs a check. If it fails or takes too long, its verdict is `unknown`. */
export async function runCheck(check: Check, context: Context, timeoutSeconds = 60): Promise<Result> {
  const { id, why, persona } = check;
  const reason = whySkipped(id, context.environment);
  if (reason) return { check: id, why, ...ok(`skipped: ${reason}`) };
  const timeout = { verdict: 'unknown', found: `No answer within ${timeoutSeconds} s.` } as const;
  const finding = await Promise.race([check.run(context), sleep(timeoutSeconds * 1000, timeout, { ref: false })]).catch(
    (error: Error): Finding => {
      const denied = error instanceof VaultRefusal && error.status === 403;
      const found = denied ? `VAULT_TOKEN has no permission. Log in as ${persona}.` : error.message.split('\n')[0]!;
      return { verdict: 'unknown', found };
    },
  );
  return { check: id, why, ...finding };
}

/** An unknown verdict counts as a failure. @param strict Warnings count as failures too. */
export function exitCode(results: readonly Pick<Result, 'verdict'>[], strict = false): 0 | 1 {
  return results.some(({ verdict }) => (verdict === 'warning' ? strict : verdict !== 'ok')) ? 1 : 0;
}
