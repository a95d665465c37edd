import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { UserError } from '../constructs/user-error';
import { inProject } from './load-project';
import type { SynthesizedStack } from './synthesized-stack';
import { stacksIn } from './written-stacks';

const git = (...args: readonly string[]) => spawnSync('git', args, { cwd: inProject(), encoding: 'utf8' });

/** The branch that pull requests are merged into, if this clone has it. */
export function defaultBranch(): string | undefined {
  return ['origin/main', 'origin/HEAD', 'main'].find(
    (ref) => git('rev-parse', '--verify', '--quiet', ref).status === 0,
  );
}

/**
 * Synthesizes the stacks of another branch or commit, as they were when this branch left it. It needs no credentials, and uses the
 * installed packages.
 *
 * @throws UserError if there is no such commit, or if it cannot be synthesized.
 */
export function stacksAt(ref: string): readonly SynthesizedStack[] {
  const commit = git('rev-parse', '--verify', '--quiet', '--end-of-options', `${ref}^{commit}`);
  if (commit.status !== 0) {
    throw new UserError(`There is no commit '${ref}' here. Fetch it first. In CI, check out with fetch-depth: 0.`);
  }
  // Changes that were made there since then are not changes of this branch. A shallow clone does not have the common commit.
  const common = git('merge-base', 'HEAD', commit.stdout.trim()).stdout.trim();
  console.error(`Synthesizing ${ref}`);
  const folder = mkdtempSync(join(tmpdir(), 'strongroom-base-'));
  try {
    const { status, stderr } = git('archive', `--output=${join(folder, 'files.tar')}`, common || commit.stdout.trim());
    if (status !== 0) throw new UserError(`'${ref}' cannot be checked out: ${stderr.trim()}`);
    execFileSync('tar', ['-xf', 'files.tar'], { cwd: folder });
    symlinkSync(resolve(inProject('node_modules')), join(folder, 'node_modules'));
    return synthesizeIn(folder, ref);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function synthesizeIn(checkout: string, ref: string): readonly SynthesizedStack[] {
  const outdir = join(checkout, 'cdktf.out');
  const program: string = JSON.parse(readFileSync(join(checkout, 'cdktf.json'), 'utf8')).app;
  const env = { ...process.env, CDKTF_OUTDIR: outdir };
  const { status, stderr } = spawnSync(program, { shell: true, cwd: checkout, env, encoding: 'utf8' });
  if (status !== 0) {
    const missing = /Cannot find module '([^.].*?)'/.exec(stderr)?.[1];
    const reason = missing
      ? `it needs the package ${missing}. Remove packages in a later pull request.`
      : stderr.trim().split('\n')[0];
    throw new UserError(`'${ref}' cannot be synthesized, so there is nothing to compare with: ${reason}`);
  }
  return stacksIn(outdir);
}
