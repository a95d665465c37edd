// A draft is a project with files that are not written yet. Commands load it to check exactly what they will write.
import { cpSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { checkStacks, findingText } from '../../checks/guardrails/check';
import { configFile, libraryRoot } from '../../config/library';
import type { Project } from '../../config/project';
import { UserError } from '../../constructs/user-error';
import { inFolder, projectAt } from '../../synth/load-project';
import { synthesize } from '../../synth/synthesize';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { type Files, writeAll } from './write-all';

/** Loads a project that has only `files`, and no packages yet. It gets those of this process. */
export function withNewDraft<Result>(files: Files, work: (draft: Project) => Result): Result {
  const packages = { strongroom: libraryRoot, constructs: dirname(require.resolve('constructs/package.json')) };
  return inDraft(tmpdir(), files, work, (folder) => {
    mkdirSync(join(folder, 'node_modules'));
    for (const [name, target] of Object.entries(packages))
      symlinkSync(target, join(folder, 'node_modules', name), 'junction');
  });
}

/** Loads the project at `root` with changed environments and tenants. The draft is inside it, so it finds the same packages. */
export function withChangedDraft<Result>(root: string, files: Files, work: (draft: Project) => Result): Result {
  const copied = [configFile, 'package.json', 'environments', 'tenants'];
  return inDraft(root, files, work, (folder) => {
    for (const name of readdirSync(root).filter((name) => !name.startsWith('.'))) {
      const [from, to] = [join(root, name), join(folder, name)];
      if (copied.includes(name)) cpSync(from, to, { recursive: true, dereference: true });
      else symlinkSync(from, to);
    }
  });
}

function inDraft<Result>(
  parent: string,
  files: Files,
  work: (draft: Project) => Result,
  prepare: (folder: string) => void,
): Result {
  const folder = realpathSync(mkdtempSync(join(parent, '.strongroom-draft-')));
  try {
    prepare(folder);
    // After an interruption the folder stays, and must not be committed.
    writeAll(folder, new Map([...files, ['.gitignore', '*\n']]));
    return work(inFolder(folder, () => projectAt(folder)));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * Synthesizes one environment.
 *
 * @throws UserError if a guardrail has a finding.
 */
export function stacksWithoutFindings(project: Project, environment: string): readonly SynthesizedStack[] {
  const { stacks } = synthesize({ project, environment });
  const { findings } = checkStacks(stacks, project);
  if (findings.length > 0) throw new UserError(findings.map(findingText).join('\n'));
  return stacks;
}
