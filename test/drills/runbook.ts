import { execFile } from 'node:child_process';
import { mkdirSync, rmSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { findVault } from '../../region/tools';
import { output } from '../../toolkit/toolchain/tool';
import { Skip } from '../e2e/results';
import { NOT_RUN, type RunbookText, readRunbook, type Section } from './runbook-text';

/** Where people follow a runbook. */
export interface Workplace {
  readonly folder: string;
  /** Variables that their commands need to reach Vault. */
  variables(): Promise<NodeJS.ProcessEnv>;
}

/** Runs the commands of a runbook, and compares their output with the answers on the page. */
export class Runbook {
  private readonly done = new Set<Section>();
  private readonly doneInPods = new Set<Section>();
  private readonly seen = new Set<string>();

  /**
   * @param programs Programs that the commands need, besides `vault` and `jq`.
   * @throws Skip if one of them is not installed.
   */
  static async open(place: Workplace, name: string, programs: readonly string[] = []): Promise<Runbook> {
    const vault = await findVault();
    if ('sentence' in vault) throw new Skip(vault.sentence);
    for (const program of ['bash', 'jq', ...programs]) {
      if (!(await output('which', program))) throw new Skip(`${program} is not installed`);
    }
    const folder = join(place.folder, 'runbooks', name);
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const path = [...(vault.command[0] === vault.name ? [] : [dirname(vault.command[0])]), process.env['PATH']];
    return new Runbook(place, readRunbook(name), folder, path.join(delimiter));
  }

  private constructor(
    private readonly place: Workplace,
    private readonly text: RunbookText,
    /** Folder in which the commands run. */
    readonly folder: string,
    /** Value of `PATH` for the commands. */
    readonly path: string,
  ) {}

  /**
   * Runs the commands of a section.
   *
   * @param title Part of the section's title that no other title has.
   * @param token Value of `VAULT_TOKEN`. Empty: no token.
   * @param environment More environment variables.
   */
  async run(title: string, token: string, environment: NodeJS.ProcessEnv = {}): Promise<Output> {
    const section = this.section(title);
    if (!section.commands) throw new Error(`'${section.title}' has no commands.`);
    const output = await this.execute(section.commands, { ...(token && { VAULT_TOKEN: token }), ...environment });
    return this.printed(title, output);
  }

  /** The commands of a section that asks questions. Pass what they print to {@link printed}. */
  commands(title: string): string {
    return `${this.text.settings}\n${this.section(title).commands}`;
  }

  /** Records that the commands of a section have run. */
  printed(title: string, output: string): Output {
    const section = this.section(title);
    this.done.add(section);
    return new Output(section, output, (answer) => this.seen.add(`${section.title}: ${answer}`));
  }

  /** Runs the commands of a section that need pods. @returns their output */
  async runInPods(title: string, environment: NodeJS.ProcessEnv = {}): Promise<string> {
    const section = this.section(title);
    if (!section.pods) throw new Error(`'${section.title}' has no commands for pods.`);
    this.doneInPods.add(section);
    return this.execute(section.pods, environment);
  }

  private async execute(commands: string, environment: NodeJS.ProcessEnv): Promise<string> {
    const env = {
      PATH: this.path,
      ...(await this.place.variables()),
      // Where `vault` would keep a token.
      HOME: this.folder,
      ...environment,
    };
    const script = `exec 2>&1\n${this.text.settings}\n${commands}`;
    const running = promisify(execFile)('bash', ['-c', script], { cwd: this.folder, env, timeout: 600_000 });
    running.child.stdin?.end();
    const { stdout } = await running.catch((error) => {
      if (error.killed) throw new Error(`This did not finish within ten minutes:\n${commands}`);
      return error as { stdout: string };
    });
    return stdout;
  }

  /** Returns the SQL of a section. */
  sql(title: string): string {
    const section = this.section(title);
    if (!section.sql) throw new Error(`'${section.title}' has no SQL.`);
    this.done.add(section);
    return section.sql;
  }

  /**
   * Checks that the drill has followed the whole page. Call it last.
   *
   * @returns a sentence that lists the skipped blocks, with the reasons.
   * @throws Error if the page has commands that did not run, or an answer that no command gave.
   */
  summary(): string {
    const { sections } = this.text;
    const skipped = sections.find((section) => (section.commands ?? section.sql) && !this.done.has(section));
    if (skipped) throw new Error(`The drill does not run the commands of '${skipped.title}'.`);
    const expected = sections.flatMap(({ title, answers }) => answers.map((answer) => `${title}: ${answer}`));
    const missing = expected.find((answer) => !this.seen.has(answer));
    if (missing) throw new Error(`No command of the drill gave the answer '${missing}'.`);
    const notRun = sections.flatMap((section) => section.notRun);
    const counted = Object.entries(NOT_RUN).flatMap(([kind, why]) => {
      const count = notRun.filter((one) => one === kind).length;
      return count > 0 ? [`${count} ${kind} (${why})`] : [];
    });
    return counted.length > 0 ? `Skipped blocks: ${counted.join(', ')}.` : 'All commands ran.';
  }

  /** @throws Error if the page has commands for pods that did not run. */
  checkPods(): void {
    const missing = this.text.sections.find((section) => section.pods && !this.doneInPods.has(section));
    if (missing) throw new Error(`The commands for pods of '${missing.title}' did not run.`);
  }

  private section(title: string): Section {
    const [found, ...others] = this.text.sections.filter((one) => one.title.includes(title));
    if (!found || others.length > 0)
      throw new Error(`${found ? 'Several sections have' : 'No section has'} '${title}' in the title.`);
    return found;
  }
}

/** Output of the commands of a section. */
export class Output {
  constructor(
    private readonly section: Section,
    readonly output: string,
    private readonly see: (answer: string) => void,
  ) {}

  /** @throws Error unless both the output and the page have each answer. Differences in white space are ignored. */
  prints(...answers: readonly string[]): this {
    for (const answer of answers) {
      if (!this.section.answers.includes(answer)) {
        throw new Error(`'${this.section.title}' does not list the answer '${answer}'.`);
      }
      if (!this.has(answer)) throw new Error(`'${this.section.title}' did not print '${answer}', but: ${this.output}`);
      this.see(answer);
    }
    return this;
  }

  private has(answer: string): boolean {
    const flat = (text: string) => text.replace(/\s+/g, ' ');
    return flat(this.output).includes(flat(answer));
  }
}
