import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { Child } from '../../toolkit/clients/process';

/** Comment on the pull request of the change. */
const example = join(__dirname, 'reviewed-change.md');

/** A copy of the last commit, in which a run makes changes. */
export class ChangedCheckout {
  readonly checkout: string;

  /** @param env Variables of commands. */
  constructor(
    private readonly folder: string,
    readonly env: NodeJS.ProcessEnv = {},
  ) {
    this.checkout = join(folder, 'checkout');
    // Git remembers the copy of an interrupted run.
    git('.', 'worktree', 'prune');
    git('.', 'worktree', 'add', '--quiet', '--detach', this.checkout);
    const packages = join(this.checkout, 'node_modules');
    mkdirSync(join(packages, '.bin'), { recursive: true });
    symlinkSync('../../cli/bin.js', join(packages, '.bin/strongroom'));
    for (const name of readdirSync('node_modules')) {
      if (!name.startsWith('.')) symlinkSync(resolve('node_modules', name), join(packages, name));
    }
  }

  /** Commits a change to two stacks of AWS, and lets a service read the secret of another one. */
  commitExample(): this {
    this.replace('environments/local.ts', "region: 'ap-southeast-1',", '$&\n  logRetentionDays: 545,');
    const reader = "admin: { readerRoleArn: 'arn:aws:iam::123456789012:role/ann' }";
    this.replace('environments/local.ts', 'admin: {}', reader);
    this.replace('tenants/ecommerce.ts', 'apiKeys.grantRead(payment);', '$&\n    apiKeys.grantRead(user);');
    this.commit();
    return this;
  }

  commit(): void {
    git(this.checkout, '-c', 'user.name=e2e', '-c', 'user.email=e2e@example.org', 'commit', '--quiet', '-am', 'Change');
  }

  replace(file: string, from: string, to: string): void {
    const text = readFileSync(join(this.checkout, file), 'utf8');
    if (!text.includes(from)) throw new Error(`${file} has no '${from}'`);
    writeFileSync(join(this.checkout, file), text.replace(from, to));
  }

  /** Returns to the commit. */
  restore(): void {
    git(this.checkout, 'checkout', '--quiet', '.');
  }

  /** Runs a command of strongroom. @returns its output. @throws Error unless it exits with `expected`. */
  async run(expected: number, ...args: readonly string[]): Promise<string> {
    const lines: string[] = [];
    const code = await new Child({
      name: `strongroom ${args[0]}`,
      command: [process.execPath, 'cli/bin.js', ...args],
      env: { ...process.env, ...this.env, CDKTF_OUTDIR: join(this.folder, 'changed.out') },
      cwd: this.checkout,
      logFile: join(this.folder, 'changed.log'),
      onLine: (line) => lines.push(line),
    }).exitCode;
    const text = lines.join('\n');
    if (code !== expected) throw new Error(`${args[0]} answered ${code}: ${text.slice(-3000)}`);
    return text;
  }

  /** @throws Error unless a plan with these options has the comment in reviewed-change.md. */
  async hasExpectedComment(...options: readonly string[]): Promise<void> {
    const text = await this.run(2, 'plan', 'local', 'network', 'seal', 'tenant-ecommerce', '--comment', ...options);
    // Sentences about how it was made, and how to apply it.
    const comment = `${text
      .slice(text.indexOf('<!--'))
      .replace(/^> .*\n\n/gm, '')
      // Which other stacks are applied depends on the run.
      .replace(/\d+ stacks? (is|are) not applied; in the plan, /, '')
      .replace(/^\*\*Not applied with this plan\*\*\n\n(- .*\n)+\n/m, '')
      .trim()}\n`;
    if (process.env['STRONGROOM_WRITE_EXAMPLES']) writeFileSync(example, comment);
    if (comment !== readFileSync(example, 'utf8')) throw new Error(`the comment is another one:\n${comment}`);
  }

  remove(): void {
    git('.', 'worktree', 'remove', '--force', this.checkout);
  }
}

function git(cwd: string, ...args: readonly string[]): void {
  execFileSync('git', args, { cwd });
}
