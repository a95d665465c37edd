import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { libraryRoot } from '../config/library';
import { runProgram } from '../synth/run-program';
import { startDevVault } from '../test/servers/dev-vault';
import { Child } from '../toolkit/clients/process';
import type { Review } from '../toolkit/review/plan/review';
import { table } from '../toolkit/text';
import { emulatedAccount } from './emulated-account';

/**
 * Compares the review of a change to one tenant with the plan of all stacks of its environment. Terraform and Vault are real for the
 * tenants. Terraform plans the stacks that need only AWS from empty states, and only validates those that need earlier stacks or a cluster.
 * So the platform takes less time than in an account.
 *
 * Then counts the planned stacks of a larger project. That depends only on the records of `apply`, so a script stands in for Terraform.
 */
const [timed = 20, counted = 100] = process.argv.slice(2).map(Number);
const account = '444455556666';
const folder = mkdtempSync(join(tmpdir(), 'strongroom-bench-'));

/** @param changed Whether the first tenant has one more grant. */
const configOf = (tenants: readonly string[], changed: boolean) => `
import { Construct } from 'constructs';
import { defineConfig, KvEngine, Principal, random } from 'strongroom';

const tenant = (name) => class extends Construct {
  constructor(scope) {
    super(scope, name);
    const kv = new KvEngine(this, 'kv', { path: name });
    const secrets = ['api', 'encryption', 'database'].map((one) => kv.secret(one, { fields: { key: random(32) } }));
    const [reader, other] = ['reader', 'other'].map((one) => new Principal(this, name + '-' + one));
    for (const secret of secrets) secret.grantRead(reader);
    secrets[0].grantRead(other);
    if (${changed} && name === 'team-0') secrets[1].grantRead(other);
  }
};
const tenants = ${JSON.stringify(tenants)};
const holder = (digit) => ({ fingerprint: digit.repeat(40) });

export default defineConfig({
  organization: {
    owner: 'acme',
    oidc: { discoveryUrl: 'https://login.acme.test' },
    github: { repositoryId: '812345678', planWorkflow: 'acme/vault/.github/workflows/plan.yml@refs/heads/main' },
  },
  environments: [{
    name: 'qa', account: '${account}', region: 'eu-central-1', stages: ['dev'], tenants, tags: { 'cost-centre': '42' },
    network: { cidr: '10.64.0.0/16', nat: 'single' },
    cluster: { nodeGroups: { general: { instanceTypes: ['t3.large'], min: 1, desired: 1, max: 2 } } },
    recovery: { threshold: 2, holders: { ann: holder('A'), ben: holder('B'), cat: holder('C') } },
    logins: { oidc: {}, github: {}, roleArns: { 'ci-apply': ['arn:aws:iam::${account}:role/ci'] } },
    vault: { nodes: 3 }, monitoring: false, gitops: false, backup: false, runtimeSecurity: false,
  }],
  tenants: Object.fromEntries(tenants.map((name) => [name, tenant(name)])),
});
`;

const platform = [
  'network',
  'seal',
  'snapshots',
  'cluster',
  'platform',
  'vault-server',
  'admission',
  'operations',
  'vault',
];

/** Finds no changes, except in the stacks that it hands to the Terraform in REAL. For the platform, that one only takes its time. */
const standIn = `#!/bin/sh
case $1 in version) echo 'Terraform v1.11.0'; exit ;; esac
[ -n "$REAL" ] && case $PWD in
  */qa-tenant-*) exec "$REAL" "$@" ;;
  */qa-network | */qa-seal | */qa-snapshots) [ "$JOB" = apply ] || "$REAL" "$@" >/dev/null || exit ;;
  *) case $JOB-$1 in plan-init) "$REAL" "$@" ;; plan-plan) "$REAL" validate ;; esac >/dev/null || exit ;;
esac
case $1 in show) echo '{"applyable":false}' ;; esac
`;

/** Applies a new project, and changes one tenant. @returns a function that plans the environment */
async function changedProject(name: string, count: number, variables: NodeJS.ProcessEnv) {
  const cwd = join(folder, name);
  const tenants = Array.from({ length: count }, (_, index) => `team-${index}`);
  const run = async (command: string, ...options: readonly string[]) => {
    const [output, start] = [[] as string[], performance.now()];
    const program = [process.execPath, join(libraryRoot, 'cli/bin.js'), command, 'qa', ...options];
    const code = await new Child({
      name: `strongroom ${command}`,
      command: ['sh', '-c', '"$@"; code=$?; times; exit $code', 'sh', ...program],
      env: { ...process.env, CDKTF_OUTDIR: join(cwd, 'cdktf.out'), JOB: command, ...variables },
      cwd,
      logFile: join(folder, `${name}.log`),
      onLine: (line) => output.push(line),
    }).exitCode;
    if (code !== 0 && code !== 2) throw new Error(output.join('\n'));
    const times = [...output.join(' ').matchAll(/\b(\d+)m([\d.]+)s/g)].slice(-2);
    const cpu = times.reduce((sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds), 0);
    return { output, cpu, seconds: (performance.now() - start) / 1000 };
  };
  mkdirSync(cwd);
  symlinkSync(join(libraryRoot, 'node_modules'), join(cwd, 'node_modules'));
  writeFileSync(join(cwd, 'strongroom.config.ts'), configOf(tenants, false));
  console.error(`applying ${count} tenants`);
  await run('apply', '--yes');
  writeFileSync(join(cwd, 'strongroom.config.ts'), configOf(tenants, true));
  return async (...options: readonly string[]) => {
    console.error(['plan', ...options].join(' '));
    // Each job of a pipeline begins without providers.
    rmSync(join(cwd, 'cdktf.out'), { recursive: true });
    const { output, ...time } = await run('plan', '--json', ...options);
    const { stacks, gains }: Review = JSON.parse(output.slice(output.indexOf('{'), output.indexOf('}') + 1).join(''));
    return { planned: stacks.map(({ part }) => part), gains: JSON.stringify(gains), ...time };
  };
}

runProgram(async () => {
  const [aws, vault] = [await emulatedAccount(account), await startDevVault()];
  writeFileSync(join(folder, 'terraform'), standIn, { mode: 0o755 });
  const variables = {
    ...{ ...aws.variables, ...vault.variables, VAULT_CACERT: '' },
    ...{ PATH: `${folder}${delimiter}${process.env['PATH']}`, TERRAFORM_BINARY_NAME: 'terraform' },
  };
  try {
    const withStates = (parts: readonly string[]) => {
      aws.objects.clear();
      const empty = JSON.stringify({ version: 4, serial: 1, lineage: 'empty', outputs: {}, resources: [] });
      for (const part of parts) aws.put(`/strongroom-qa-state-${account}/qa/qa-${part}/terraform.tfstate`, empty);
    };
    withStates(platform);
    const REAL = execFileSync('sh', ['-c', 'command -v terraform'], { encoding: 'utf8' }).trim();
    const plan = await changedProject('timed', timed, { ...variables, REAL });
    const [one, all] = [await plan('--affected'), await plan()];
    if (one.gains === '[]' || one.gains !== all.gains)
      throw new Error(`The reviews have ${one.gains} and ${all.gains}.`);
    const row = (title: string, { planned, seconds, cpu }: typeof one) => [
      title,
      planned.length,
      seconds.toFixed(1),
      cpu.toFixed(1),
    ];
    const ratio = ['ratio (goal: 0.25)', '', (one.seconds / all.seconds).toFixed(2), (one.cpu / all.cpu).toFixed(2)];
    console.log(
      table([`${timed} tenants`, 'stacks', 's', 'CPU s'], [row('plan --affected', one), row('plan', all), ratio]),
    );

    console.log(`With ${timed} tenants, --affected plans ${one.planned.join(' and ')}.`);

    withStates([...platform, ...Array.from({ length: counted }, (_, index) => `tenant-team-${index}`)]);
    const planMany = await changedProject('counted', counted, { ...variables, REAL: '' });
    console.log(`With ${counted} tenants, --affected plans ${(await planMany('--affected')).planned.join(' and ')}.`);
  } finally {
    await Promise.all([aws.stop(), vault.stop()]);
    rmSync(folder, { recursive: true });
  }
});
