import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { dependencies, devDependencies } from '../../package.json';
import { runProgram } from '../../synth/run-program';
import { synthesize } from '../../synth/synthesize';
import { type Block, leaves } from '../../synth/terraform-json';
import { Child } from '../../toolkit/clients/process';
import { type Say, Skip } from './results';

const clone = join(__dirname, '../..');
/** Versions to switch to. `npm view <package> version` says what is the newest. */
const next = { cdktn: '0.24.0', '@cdktn/provider-aws': '25.7.0' } as const;

/**
 * Copies this clone, and replaces CDKTF by its maintained fork, cdktn, and the bindings of AWS by its own. Checks the types of the copy,
 * and compares what it synthesizes.
 *
 * @param outdir What CDKTF wrote.
 * @throws Error if the two differ in more than their versions.
 * @throws Skip where npm reaches no registry.
 */
export async function compareWithCdktn(outdir: string, say: Say): Promise<string> {
  // Not below the clone: Node would find CDKTF there.
  const copy = mkdtempSync(join(tmpdir(), 'strongroom-cdktn-'));
  try {
    copyTracked(copy);
    rewritePackage(copy);
    say('npm install');
    await npmInstall(copy);
    say('check types');
    await finish('type check', ['node', 'node_modules/typescript/bin/tsc', '--project', 'tsconfig.next.json'], copy);
    say('synthesize');
    const script = "require('./synth/synthesize').synthesize({ outdir: 'cdktn.out' }).write()";
    await finish('synthesis', ['node', '-r', 'tsx/cjs', '-e', script], copy);
    const found = differences(outdir, join(copy, 'cdktn.out'));
    if (found.length > 0) throw new Error(`${Object.entries(next).flat().join(' ')}:\n${found.join('\n')}`);
    const { version } = awsProvider(join(copy, 'cdktn.out'));
    return `cdktn ${next.cdktn} and AWS provider ${version}: ${stacksIn(outdir).length} stacks differ in versions only`;
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}

/** What is committed or about to be. */
function copyTracked(to: string): void {
  const listed = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: clone });
  for (const file of listed.toString().split('\0').filter(Boolean)) {
    if (!existsSync(join(clone, file))) continue;
    mkdirSync(dirname(join(to, file)), { recursive: true });
    cpSync(join(clone, file), join(to, file));
  }
}

/** What the commit that switches will change: two packages, and a third one that lets the other providers import `cdktf`. */
function rewritePackage(folder: string): void {
  const { cdktf: _, ...all } = devDependencies;
  const kept = Object.entries(all).filter(([name]) =>
    /^(@cdktf|@swc|@types|fastest-levenshtein|pirates|typescript)/.test(name),
  );
  const changed = {
    name: 'strongroom-cdktn',
    private: true,
    dependencies: {
      ...dependencies,
      ...Object.fromEntries(kept),
      '@cdktf/provider-aws': `npm:@cdktn/provider-aws@${next['@cdktn/provider-aws']}`,
      cdktn: next.cdktn,
      cdktf: 'file:cdktf',
      // cdktn needs a newer one.
      constructs: '10.7.2',
    },
  };
  const files = {
    'package.json': JSON.stringify(changed),
    'cdktf/package.json': JSON.stringify({ name: 'cdktf', version: devDependencies.cdktf }),
    'cdktf/index.js': "module.exports = require('cdktn');",
    'cdktf/index.d.ts': "export * from 'cdktn';",
    'cdktf/lib/util.js': "module.exports = require('cdktn/lib/util');",
    'cdktf/lib/util.d.ts': "export * from 'cdktn/lib/util';",
    // Tests need packages that are not installed.
    'tsconfig.next.json': JSON.stringify({
      extends: './tsconfig.json',
      include: ['main.ts', 'constructs', 'examples'],
      compilerOptions: { types: ['node'] },
    }),
  };
  mkdirSync(join(folder, 'cdktf/lib'), { recursive: true });
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
  rmSync(join(folder, 'package-lock.json'), { force: true });
}

async function npmInstall(cwd: string): Promise<void> {
  try {
    await finish('npm install', ['npm', 'install', '--no-audit', '--no-fund', '--prefer-offline'], cwd);
  } catch (error) {
    const unreachable = /EAI_AGAIN|ENOTFOUND|ECONNREFUSED|ETIMEDOUT|ENETUNREACH/.exec((error as Error).message)?.[0];
    if (unreachable) throw new Skip(`npm reaches no registry (${unreachable})`);
    throw error;
  }
}

async function finish(name: string, command: readonly [string, ...string[]], cwd: string): Promise<void> {
  const lines: string[] = [];
  const onLine = (line: string) => lines.push(line);
  const code = await new Child({ name, command, env: process.env, cwd, logFile: '/dev/null', onLine }).exitCode;
  if (code !== 0) throw new Error(`${name} failed with ${code}:\n${lines.slice(-15).join('\n')}`);
}

function stacksIn(outdir: string): readonly string[] {
  return readdirSync(join(outdir, 'stacks')).sort();
}

/** Each difference once, with the stacks that have it. */
function differences(ours: string, theirs: string): readonly string[] {
  if (!isDeepStrictEqual(stacksIn(ours), stacksIn(theirs))) return ['the list of stacks'];
  const found = new Map<string, string[]>();
  for (const stack of stacksIn(ours)) {
    const [one, other] = [ours, theirs].map(
      (outdir) => new Map(leaves(stackJson(outdir, stack)).map((leaf) => [leaf.path, leaf.value])),
    );
    for (const path of new Set([...one!.keys(), ...other!.keys()])) {
      if (versions.test(path) || one!.get(path) === other!.get(path)) continue;
      const change = `${path}: ${one!.get(path)} becomes ${other!.get(path)}`;
      found.set(change, [...(found.get(change) ?? []), stack]);
    }
  }
  return [...found].map(([change, stacks]) => `${change} (${stacks.join(', ')})`);
}

/** Paths of what is meant to differ. */
const versions = /^(\/\/\.metadata\.version|terraform\.required_providers\.aws\.(source|version))$/;

function stackJson(outdir: string, stack: string): Block {
  return JSON.parse(readFileSync(join(outdir, 'stacks', stack, 'cdk.tf.json'), 'utf8'));
}

function awsProvider(outdir: string): Block {
  const stack = stacksIn(outdir).find((name) => name.endsWith('-bootstrap'))!;
  const { required_providers } = stackJson(outdir, stack)['terraform'] as Readonly<
    Record<string, Record<string, Block>>
  >;
  return required_providers!['aws']!;
}

if (require.main === module) {
  runProgram(async () => {
    const outdir = join(clone, '.strongroom/cdktf');
    synthesize({ outdir }).write();
    console.log(await compareWithCdktn(outdir, console.log));
  });
}
