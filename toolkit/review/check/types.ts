import { execFile } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { UserError } from '../../../constructs/user-error';

/**
 * Starts the project's own TypeScript with its own tsconfig.json.
 *
 * @returns the errors, as the compiler words them. An error can have several lines.
 * @throws UserError at once if the project lacks one of the two.
 */
export function typeErrors(root: string): Promise<readonly string[]> {
  const config = join(root, 'tsconfig.json');
  if (!existsSync(config)) {
    throw new UserError(
      'The project has no tsconfig.json, so its types cannot be checked. Restore it, or create one: npx tsc --init',
    );
  }
  const args = [compilerOf(root), '--project', config, '--noEmit', '--pretty', 'false'];
  return new Promise((resolve) => {
    execFile(process.execPath, args, { maxBuffer: Infinity }, (failure, stdout, stderr) => {
      if (!failure) resolve([]);
      else if (stdout.trim()) resolve(stdout.trim().split(/\r?\n(?=\S)/));
      else resolve([`TypeScript ended with ${failure.signal ?? failure.code}. ${stderr}`.trim()]);
    });
  });
}

function compilerOf(root: string): string {
  // Node.js would also search NODE_PATH and the home folder, which a pipeline does not have.
  const folders = createRequire(join(root, 'package.json')).resolve.paths('typescript') ?? [];
  const file = folders
    .filter((folder) => folder.endsWith('node_modules') && root.startsWith(dirname(folder)))
    .map((folder) => join(folder, 'typescript/package.json'))
    .find(existsSync);
  if (file) return join(dirname(file), JSON.parse(readFileSync(file, 'utf8')).bin.tsc);
  throw new UserError(
    'The project has no TypeScript, so its types cannot be checked. Run npm ci, or add it: npm install --save-dev typescript',
  );
}
