import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { configFile } from '../config/library';
import type { Project } from '../config/project';
import { UserError } from '../constructs/user-error';
import { type Checkout, providePackages } from './base-packages';
import type { SynthesizedStack } from './synthesized-stack';
import { withoutCredentials } from './without-credentials';
import { stacksIn } from './written-stacks';

/** If this variable is set, a program writes its stacks before it checks them. Its exit code still stops `cdktf deploy`. */
export const writeUnchecked = 'STRONGROOM_WRITE_UNCHECKED';

/** Version 0.1 does not know that variable. This is its program without the checks. */
const releasedProgram = `node -r ./transpile.js -e "require('./synth/run-program').runProgram(() => require('./synth/synthesize').synthesize().write())"`;

const git = ({ root }: Project, ...args: readonly string[]) => spawnSync('git', args, { cwd: root, encoding: 'utf8' });

/** The branch that pull requests are merged into, if this clone has it. */
export function defaultBranch(project: Project): string | undefined {
  return ['origin/main', 'origin/HEAD', 'main'].find(
    (ref) => git(project, 'rev-parse', '--verify', '--quiet', ref).status === 0,
  );
}

/**
 * Synthesizes the stacks of another branch or commit, as they were when this branch left it. Its own version of Strongroom does that, in
 * a process without credentials. Its findings and expired waivers are ignored, because this branch may be the one that fixes them.
 *
 * @throws UserError if there is no such commit, or if it cannot be synthesized.
 */
export function stacksAt(
  project: Project,
  ref: string,
  report: (message: string) => void,
): readonly SynthesizedStack[] {
  const commit = git(project, 'rev-parse', '--verify', '--quiet', '--end-of-options', `${ref}^{commit}`);
  if (commit.status !== 0) {
    throw new UserError(`There is no commit '${ref}' here. Fetch it first. In CI, check out with fetch-depth: 0.`);
  }
  // Changes that were made there since then are not changes of this branch. A shallow clone does not have the common commit.
  const common = git(project, 'merge-base', 'HEAD', commit.stdout.trim()).stdout.trim();
  const folder = mkdtempSync(join(tmpdir(), 'strongroom-base-'));
  try {
    const checkout = checkOut(project, ref, common || commit.stdout.trim(), folder);
    if (!existsSync(join(checkout.root, checkout.project, 'cdktf.json'))) {
      report(`${ref} has no ${checkout.project}cdktf.json, so all stacks are new.`);
      return [];
    }
    const programs = providePackages(checkout, report);
    report(`Synthesizing ${ref}`);
    const outdir = join(folder, 'cdktf.out');
    synthesizeIn(checkout, programs, outdir);
    return stacksIn(outdir, project);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Copies the whole repository, because a project can import files beside it. `git archive` would omit files with `export-ignore`. */
function checkOut(project: Project, ref: string, commit: string, folder: string): Checkout {
  const [repository = '', prefix = ''] = git(project, 'rev-parse', '--show-toplevel', '--show-prefix').stdout.split(
    '\n',
  );
  const root = join(folder, 'files');
  const env = { ...process.env, GIT_INDEX_FILE: join(folder, 'index') };
  for (const args of [
    ['read-tree', commit],
    ['checkout-index', '--all', `--prefix=${root}/`],
  ]) {
    const { status, stderr } = spawnSync('git', args, { cwd: repository, env, encoding: 'utf8' });
    if (status !== 0) throw new UserError(`'${ref}' cannot be checked out: ${stderr.trim()}`);
  }
  return { ref, root, repository, project: prefix };
}

/** @param programs Folders with the commands of its packages. */
function synthesizeIn({ ref, root, project }: Checkout, programs: readonly string[], outdir: string): void {
  const cwd = join(root, project);
  const isReleased = existsSync(join(cwd, 'transpile.js')) && !existsSync(join(cwd, configFile));
  const program: string = isReleased ? releasedProgram : JSON.parse(readFileSync(join(cwd, 'cdktf.json'), 'utf8')).app;
  const env = {
    ...withoutCredentials(process.env),
    PATH: [...programs, process.env['PATH']].join(delimiter),
    CDKTF_OUTDIR: outdir,
    [writeUnchecked]: 'true',
  };
  const { stderr } = spawnSync(program, { shell: true, cwd, env, encoding: 'utf8', maxBuffer: Infinity });
  if (existsSync(join(outdir, 'manifest.json'))) return;
  throw new UserError(`'${ref}' cannot be synthesized, so there is nothing to compare with: ${reasonIn(stderr)}`);
}

function reasonIn(stderr: string): string {
  const missing = /Cannot find module '([\w@][\w./-]*)'/.exec(stderr)?.[1];
  if (missing) return `it needs the package ${missing}. Add it to package.json there, or run npm ci here.`;
  // Node.js prints the place of an uncaught error before its message.
  return /^\w*Error\b.*/m.exec(stderr)?.[0] ?? (stderr.trim().split('\n')[0] || 'its program wrote no stacks.');
}
