import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, delimiter, dirname, join } from 'node:path';
import { Child } from '../../../toolkit/clients/process';
import { runFolder } from '../run-folder';

/** A folder outside the clone, in which a user types commands. */
export class Folder {
  readonly env: NodeJS.ProcessEnv;

  constructor(
    readonly path: string,
    env: NodeJS.ProcessEnv,
  ) {
    mkdirSync(path, { recursive: true });
    // `npm run` has added the clone's programs and settings, which a user does not have.
    const own = Object.entries(env).filter(
      ([name]) => !/^(npm_(package|lifecycle|config_local)|INIT_CWD|TSX_)/.test(name),
    );
    const folders = env['PATH']!.split(delimiter).filter((folder) => !folder.endsWith('node_modules/.bin'));
    this.env = {
      ...Object.fromEntries(own),
      PATH: folders.join(delimiter),
      ...{ npm_config_prefer_offline: 'true', npm_config_audit: 'false', npm_config_fund: 'false' },
      ...{ npm_config_loglevel: 'warn', CHECKPOINT_DISABLE: '1' },
      // If the command were missing, npx would install a stranger's package of its name.
      npm_config_yes: 'false',
      ...{ GIT_AUTHOR_NAME: 'Ann', GIT_AUTHOR_EMAIL: 'ann@acme.test' },
      ...{ GIT_COMMITTER_NAME: 'Ann', GIT_COMMITTER_EMAIL: 'ann@acme.test' },
    };
  }

  /** Runs a script of the shell, and returns its output. @throws Error if it exits with another code than `expected`. */
  async run(script: string, expected = 0): Promise<string> {
    const lines: string[] = [];
    const code = await new Child({
      ...{ name: script, command: ['bash', '-e', '-c', script], env: this.env, cwd: this.path },
      logFile: join(runFolder, `package-${basename(this.path)}.log`),
      onLine: (line) => lines.push(line),
    }).exitCode;
    if (code !== expected) throw new Error([`${script}: exit code ${code}`, ...lines.slice(-40)].join('\n'));
    return lines.join('\n');
  }

  /** @throws Error if Git shows a change. */
  async requireClean(): Promise<void> {
    const changes = await this.run('git status --short');
    if (changes !== '') throw new Error(`Files differ from the commit:\n${changes}`);
  }

  read(file: string): string {
    return readFileSync(join(this.path, file), 'utf8');
  }

  write(file: string, text: string): void {
    mkdirSync(dirname(join(this.path, file)), { recursive: true });
    writeFileSync(join(this.path, file), text);
  }

  /** @throws Error if the file does not have `before`. */
  replace(file: string, before: string, after: string): void {
    if (!this.read(file).includes(before)) throw new Error(`${file} does not have ${before}`);
    this.write(file, this.read(file).replace(before, after));
  }
}
