import { readFileSync } from 'node:fs';
import { basename, extname } from 'node:path';
import { UserError } from '../constructs/user-error';
import { Acl, type MergedRule, type Policy } from '../constructs/vault/acl/acl';
import { explain } from '../constructs/vault/acl/explain';
import { lint } from '../constructs/vault/acl/lint';
import type { Operation } from '../constructs/vault/acl/operations';
import { parse } from '../constructs/vault/acl/parse';
import { colour, counted, paragraph } from './output';

interface CanOptions {
  readonly policy: readonly string[];
  readonly path: string;
  readonly op: Operation;
  readonly data?: string;
  readonly wrapTtl?: string;
  readonly json?: boolean;
}

export function can({ policy, path: given, op, data, wrapTtl, json }: CanOptions): void {
  // Vault's HTTP API adds this slash to every list before it checks the policies.
  const path = op === 'list' && !given.endsWith('/') ? `${given}/` : given;
  const { allowed, because, decision, needsSudo, passedOver } = explain(new Acl(policy.map(readPolicy)), {
    ...{ path, op },
    ...(data && { data: JSON.parse(data) }),
    ...(wrapTtl && { wrapTtlSeconds: Number(wrapTtl) }),
  });
  const { by, sudo } = decision;
  if (!allowed) process.exitCode = 1;
  if (json) {
    const ruleOf = ({ rule, sources }: MergedRule) => ({ ...rule, sources });
    const others = passedOver.map(({ rule, because: reason }) => ({ ...ruleOf(rule), because: reason }));
    const report = { allowed, because, sudo, needsSudo, ...(by && { rule: ruleOf(by) }), passedOver: others };
    console.log(JSON.stringify(report, null, 2));
    return;
  }
  console.log(`${op} ${path}: ${allowed ? colour.green('allowed') : colour.red('denied')}`);
  const reasons = [by ? `${placeOf(by)} decides: ${because}.` : `${because}.`];
  if (needsSudo && by) reasons.push(`This path also needs sudo, which the rule ${sudo ? 'grants' : 'does not grant'}.`);
  for (const { rule, because: reason } of passedOver) {
    const capabilities = rule.rule.capabilities.join(', ');
    reasons.push(`${placeOf(rule)} [${capabilities}] matches too, but does not apply: ${reason}.`);
  }
  console.log(reasons.flatMap((reason) => paragraph('  ', reason)).join('\n'));
}

function placeOf({ pattern, sources }: MergedRule): string {
  const places = sources.map(({ policy, line }) => (line === undefined ? policy : `${policy} line ${line}`));
  return `"${pattern.path}" (${places.join(', ')})`;
}

interface LintOptions {
  readonly together?: boolean;
  readonly json?: boolean;
}

export function lintFiles(files: readonly string[], { together, json }: LintOptions): void {
  const policies = files.map(readPolicy);
  const findings = together ? lint(policies) : policies.flatMap((policy) => lint([policy]));
  if (findings.length > 0) process.exitCode = 2;
  if (json) {
    console.log(JSON.stringify(findings, null, 2));
    return;
  }
  for (const { lint: id, policy, path, line, message } of findings) {
    const place = [colour.yellow(id), policy, ...(line ? [`line ${line}`] : []), ...(path ? [`"${path}"`] : [])];
    console.log([place.join(' '), ...paragraph('  ', message)].join('\n'));
  }
  const verdict = (findings.length > 0 ? colour.red : colour.green)(counted(findings.length, 'finding'));
  console.log(`${counted(files.length, 'file')}, ${verdict}`);
}

/** The name of a policy is the name of its file, without the extension. */
function readPolicy(file: string): Policy {
  try {
    return { name: basename(file, extname(file)), rules: parse(readFileSync(file, 'utf8')).rules };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'EISDIR') throw new UserError(`'${file}' is a folder. Name a file.`);
    throw new UserError(
      code ? `Cannot read the policy file '${file}' (${code}). Check its name.` : `${file}, ${message}`,
    );
  }
}
