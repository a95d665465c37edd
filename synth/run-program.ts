import { relative, sep } from 'node:path';
import { libraryFolders, libraryRoot } from '../config/library';
import { UserError } from '../constructs/user-error';
import { findProjectRoot } from './project-root';

/**
 * Runs a program. An error that the user can correct is printed as its message, after the line of the project that caused it. Any other
 * error is a defect, and is printed with its stack trace. Both exit with 1.
 */
export async function runProgram(program: () => unknown): Promise<void> {
  // A tenant can be more than the usual ten calls away from the construct that refuses its props.
  Error.stackTraceLimit = 50;
  try {
    await program();
  } catch (error) {
    const mistake = error instanceof Error ? mistakeIn(error) : undefined;
    // A message can quote a server. Without control characters, the quoted text cannot change what the terminal shows.
    console.error(mistake ? mistake.replace(/[^\P{Cc}\n\t]/gu, '') : error);
    process.exitCode = 1;
  }
}

function mistakeIn(error: Error): string | undefined {
  const place = placeInProject(error);
  // Node.js names the file that it could not use, or the program that failed.
  if (error instanceof UserError || 'syscall' in error || 'signal' in error)
    return place ? `${place}: ${error.message}` : error.message;
  // The loader reports a mistake in the syntax with its place.
  const [, file, line, syntax] = /^(.+?):(\d+):\d+: ERROR: (.*)$/m.exec(error.message) ?? [];
  if (file) return `${relative('.', file)}:${line}: ${syntax}`;
  if (!place) return undefined;
  const [message = ''] = error.message.split('\nRequire stack:');
  if (!(error instanceof TypeError || error instanceof ReferenceError)) return `${place}: ${message}`;
  // Programs run without type checks. The loader writes an imported name as `import_file.name`.
  const sentence = message.replace(/\(0 ?, import_\w+\.(\w+)\)/g, '$1').replace(/\bimport_\w+\./g, '');
  return `${place}: ${sentence}. Run npx strongroom check, which shows every mistake like this one.`;
}

/** Returns the innermost call that a file of the project made, as `tenants/billing.ts:31`. main.ts only starts the program. */
function placeInProject({ stack = '' }: Error): string | undefined {
  const root = findProjectRoot();
  if (root === undefined) return undefined;
  const others = ['..', 'main.ts', ...(root === libraryRoot ? [...libraryFolders, 'scripts', 'test', 'bench'] : [])];
  for (const [, file = '', line] of stack.matchAll(/^ +at (?:async )?(?:[^/\n]*\()?(\/.+):(\d+):\d+\)?$/gm)) {
    const segments = relative(root, file).split(sep);
    if (!others.includes(segments[0]!) && !segments.includes('node_modules')) return `${relative('.', file)}:${line}`;
  }
  return undefined;
}
