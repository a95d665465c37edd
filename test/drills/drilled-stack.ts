import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { terraformCommand } from '../../synth/terraform-program';
import { Child } from '../../toolkit/clients/process';
import { Terraform } from '../../toolkit/clients/terraform';
import type { ExistingResource } from '../../toolkit/deploy/bootstrap/existing-resources';
import { findTerraform } from '../../toolkit/toolchain/terraform-tool';
import { missingFor } from '../e2e/missing';
import { Skip } from '../e2e/results';
import type { World } from './world';

export interface DrilledStackProps {
  readonly world: World;
  readonly stack: SynthesizedStack;
  /** Variables for Terraform. */
  readonly env: NodeJS.ProcessEnv;
}

/** What came of an apply that was interfered with. */
export interface Interfered {
  readonly exitCode: number;
  /** Resources that Terraform called complete. */
  readonly done: number;
  readonly said: string;
}

/** Nobody answers, and what it says is read. */
const QUIET = ['-input=false', '-no-color'] as const;

/** A stack that Terraform applies to the servers of a drill. */
export class DrilledStack {
  private readonly terraform: Terraform;

  /** @throws Skip if this machine has no Terraform, or a provider of the stack is missing. */
  static async of({ world, stack, env }: DrilledStackProps): Promise<DrilledStack> {
    const terraform = await findTerraform();
    if ('sentence' in terraform) throw new Skip(terraform.sentence);
    const missing = await missingFor(stack, join(world.folder, 'providers'));
    if (missing) throw new Skip(missing);
    const drilled = new DrilledStack(world, stack, env);
    await drilled.terraform.init(drilled);
    return drilled;
  }

  private constructor(
    private readonly world: World,
    private readonly stack: SynthesizedStack,
    private readonly env: NodeJS.ProcessEnv,
  ) {
    this.terraform = new Terraform(env, world.logFolder);
  }

  get directory(): string {
    return this.stack.directory;
  }

  get name(): string {
    return this.stack.name;
  }

  get size(): number {
    return this.stack.allResources().length;
  }

  /** The same one, applied by someone else. */
  with(env: NodeJS.ProcessEnv): DrilledStack {
    return new DrilledStack(this.world, this.stack, { ...this.env, ...env });
  }

  /** Addresses in its state. */
  async known(): Promise<readonly string[]> {
    const lines: string[] = [];
    const code = await this.start(['state', 'list'], (line) => void lines.push(line)).exitCode;
    return code === 0 ? lines.filter((line) => !line.startsWith('data.')) : [];
  }

  /** @throws Error with what Terraform says. */
  async apply(): Promise<void> {
    await this.terraform.apply(this);
  }

  destroy(): Promise<void> {
    return this.terraform.destroy(this);
  }

  /** Applies, and calls `interfere` as soon as `done` resources are complete. @param options For `terraform apply`. */
  async applyUntil(
    done: number,
    interfere: (apply: Child) => Promise<void>,
    ...options: readonly string[]
  ): Promise<Interfered> {
    let complete = 0;
    let interference: Promise<void> | undefined;
    const lines: string[] = [];
    const apply: Child = this.start(['apply', '-auto-approve', ...QUIET, ...options], (line) => {
      lines.push(line);
      if (!/: Creation complete after/.test(line) || ++complete !== done) return;
      interference = interfere(apply);
      interference.catch(() => apply.kill());
    });
    const exitCode = await apply.exitCode;
    await interference;
    return { exitCode, done: complete, said: lines.join('\n') };
  }

  /** Frees its state of a lock. @throws Error where there is no such lock. */
  async unlock(id: string): Promise<void> {
    const code = await this.start(['force-unlock', '-force', id]).exitCode;
    if (code !== 0) throw new Error(`terraform force-unlock ${id} fails with ${code}`);
  }

  /** What is there already becomes part of the state, and is not made again. */
  adopt(adopted: readonly ExistingResource[]): void {
    const blocks = adopted.map(({ address: to, id }) => ({ to, id }));
    writeFileSync(this.importFile, JSON.stringify({ import: blocks }, null, 2));
  }

  /** @throws Error where a plan would change anything. */
  async expectNoChange(): Promise<void> {
    rmSync(this.importFile, { force: true });
    const lines: string[] = [];
    const plan = this.start(['plan', '-detailed-exitcode', ...QUIET], (line) => void lines.push(line));
    if ((await plan.exitCode) === 0) return;
    throw new Error(`a plan after it says ${lines.slice(-20).join('\n')}`);
  }

  private get importFile(): string {
    return join(this.directory, 'imports.tf.json');
  }

  private start(args: readonly string[], onLine: (line: string) => void = () => {}): Child {
    const { PATH, HOME } = process.env;
    return new Child({
      name: `terraform ${args[0]}`,
      command: [terraformCommand(), ...args],
      env: { PATH, HOME, ...this.env, TF_IN_AUTOMATION: '1', CHECKPOINT_DISABLE: '1' },
      cwd: this.directory,
      logFile: join(this.world.logFolder, `${this.name}.log`),
      onLine,
    });
  }
}
