import { deepStrictEqual, match, notDeepStrictEqual } from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { configFile, libraryRoot } from '../../../config/library';
import { people } from '../../../policies/names';
import { Eks } from '../../../region/eks';
import { findMoto } from '../../../region/tools';
import { synthesize } from '../../../synth/synthesize';
import { Child } from '../../../toolkit/clients/process';
import type { Result } from '../../../toolkit/operate/doctor/check';
import { findTerraform } from '../../../toolkit/toolchain/terraform-tool';
import { Moto, s3ControlVariables, useAws } from '../../servers/moto';
import { smallProject, trial } from '../../small-project';
import { onlyKeysLeft } from '../end';
import { missingFor } from '../missing';
import { type Results, type Say, Skip } from '../results';
import { runFolder } from '../run-folder';
import { Owner } from './owner';

const project = join(runFolder, 'existing');
const roleArns = Object.fromEntries(people.map((one) => [one, [`arn:aws:iam::${trial.account}:role/team-${one}`]]));
/** It has no identity provider, so that preflight calls nothing but the emulator. */
const environment = { ...trial, network: {}, seal: { breakGlassRoleArn: false }, logins: { roleArns } };

/** An environment in a VPC, with keys and a bucket that something else has created. */
export async function checkExisting(results: Results): Promise<void> {
  const variables = { ...process.env };
  let aws: Moto | undefined;
  let eks: Eks | undefined;
  let owner: Owner;
  let keyArn: string | undefined;
  let before: unknown;
  let why: string | undefined = 'an earlier step has not passed';
  /** Each step needs the one before. */
  const step = (title: string, work: (say: Say) => Promise<string | undefined>) =>
    results.check(title, async (say) => {
      if (why) throw new Skip(why);
      why = 'an earlier step has not passed';
      const result = await work(say);
      why = undefined;
      return result;
    });

  const steps = [
    results.check('another team creates a VPC, two keys and a bucket', async (say) => {
      mkdirSync(project, { recursive: true });
      const [terraform, moto] = [await findTerraform(), await findMoto(say)];
      if ('sentence' in terraform) throw new Skip(terraform.sentence);
      if ('sentence' in moto) throw new Skip(moto.sentence);
      const { stacks, environments } = synthesize({ project: smallProject() });
      const missing = await missingFor(stacks.find(({ part }) => part === 'cluster')!, join(project, 'providers'));
      if (missing) throw new Skip(missing);
      aws = await Moto.start(moto, trial.account, join(project, 'moto.log'));
      useAws(aws.url);
      eks = await Eks.start(environments[0]!);
      Object.assign(process.env, s3ControlVariables(aws.url), { AWS_ENDPOINT_URL_EKS: eks.url });
      owner = new Owner(trial.region);
      const existing = await owner.create();
      keyArn = existing?.stateBucket?.keyArn;
      const config = { organization: { owner: 'infra' }, environments: [{ ...environment, existing }] };
      writeFileSync(join(project, configFile), `export default ${JSON.stringify(config)};\n`);
      why = undefined;
      return undefined;
    }),
    step('preflight names what is missing, and bootstrap refuses a bucket without versioning', async () => {
      deepStrictEqual(await preflight(), [
        'failure: acme-states has no versioning',
        'failure: enableDnsHostnames is off; the VPC has no flow logs',
        'ok',
      ]);
      match(await strongroom(1, 'bootstrap', 'trial', '--yes'), /has no versioning\. Nothing was changed/);
      await owner.mend();
      deepStrictEqual(await preflight(), ['ok', 'warning: the VPC has no flow logs', 'ok']);
      before = await owner.describe();
      return undefined;
    }),
    step('bootstrap and apply keep their states in a folder of the bucket, with its key', async () => {
      await strongroom(0, 'bootstrap', 'trial', '--yes');
      await strongroom(0, 'apply', 'trial', 'cluster', 'snapshots', '--yes');
      const applied = ['cluster', 'snapshots'].map((part) => `_applied/trial-${part}.json`);
      const states = ['bootstrap', 'cluster', 'snapshots'].map((part) => `trial-${part}/terraform.tfstate`);
      deepStrictEqual(await owner.states(), Object.fromEntries([...applied, ...states].map((key) => [key, keyArn])));
      // The security group of the cluster is in the VPC now.
      notDeepStrictEqual(await owner.describe(), before);
      return undefined;
    }),
    step('destroy deletes the environment and its states, and a second run finds nothing', async () => {
      await strongroom(0, 'destroy', 'trial', '--yes');
      deepStrictEqual(await owner.states(), {});
      match(await strongroom(0, 'destroy', 'trial', '--yes'), /nothing to destroy/);
      return onlyKeysLeft(aws!.url, smallProject().environments[0]!);
    }),
    step('the VPC, the keys, the bucket and the objects of others are unchanged', async () => {
      deepStrictEqual(await owner.describe(), before);
      return undefined;
    }),
  ];
  try {
    await results.run([results.phase('Existing parts', () => steps)]);
  } finally {
    await eks?.stop();
    await aws?.stop();
    for (const name of Object.keys(process.env)) delete process.env[name];
    Object.assign(process.env, variables);
  }
}

/** Findings for the bucket, the VPC and the seal key. */
async function preflight(): Promise<readonly string[]> {
  const text = await strongroom(undefined, 'preflight', 'trial', '--json');
  if (!text.includes('[\n')) throw new Error(`preflight answered: ${text}`);
  const findings: readonly Result[] = JSON.parse(text.slice(text.indexOf('[\n'), text.lastIndexOf(']') + 1));
  return findings
    .filter(({ check }) => check.startsWith('existing-'))
    .map(({ verdict, found }) => (verdict === 'ok' ? verdict : `${verdict}: ${found.replace(/vpc-\w+/, 'the VPC')}`));
}

/** Runs a command in the project. @returns its output. @throws Error if it has another exit code than an expected one. */
async function strongroom(expected: number | undefined, ...args: readonly string[]): Promise<string> {
  const lines: string[] = [];
  const code = await new Child({
    name: `strongroom ${args[0]}`,
    command: [process.execPath, join(libraryRoot, 'cli/bin.js'), ...args],
    env: process.env,
    cwd: project,
    logFile: join(project, `${args[0]}.log`),
    onLine: (line) => lines.push(line),
  }).exitCode;
  const text = lines.join('\n');
  if (code !== (expected ?? code)) throw new Error(`${args[0]} answered ${code}: ${text.slice(-3000)}`);
  return text;
}
