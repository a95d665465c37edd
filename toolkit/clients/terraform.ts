import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withCommittedChecksums, writeLockFile } from '../../synth/provider-checksums';
import { registries, type TerraformProgram, terraformProgram } from '../../synth/terraform-program';
import { machineVariables } from '../machine';
import { installedTerraform } from '../toolchain/terraform-tool';
import { Child } from './process';
import { failureOf } from './terraform-failure';
import { pluginCache, writeConfiguration } from './terraform-installation';
import { asTerraformShows, type Plan } from './terraform-plan';

export type { Plan, ResourceChange } from './terraform-plan';

/** Folder of a stack. */
interface Stack {
  readonly name: string;
  /** Folder with its `cdk.tf.json`. */
  readonly directory: string;
}

/** Called with the number of resources that are done. */
export type Progress = (done: number) => void;

const planFile = 'again.tfplan';

/** Runs Terraform or OpenTofu in the folders of stacks. */
export class Terraform {
  private readonly program: TerraformProgram;
  private readonly configuration: string;
  private installed: Promise<unknown> = Promise.resolve();

  /**
   * @param env Variables for Terraform. Of this process's variables it gets none that configure AWS, Terraform, Vault, Kubernetes or Helm.
   * @param logFolder Gets `<stack>.log`.
   */
  constructor(
    private readonly env: NodeJS.ProcessEnv,
    private readonly logFolder: string,
  ) {
    this.program =
      env['PATH'] || env['TERRAFORM_BINARY_NAME']
        ? terraformProgram({ ...machineVariables(), ...env })
        : installedTerraform();
    this.configuration = writeConfiguration(logFolder, this.program.registry);
  }

  /**
   * Installs the providers of a stack.
   *
   * @throws UserError if the stack or its state needs a provider that is not one of ours.
   */
  async init(stack: Stack): Promise<void> {
    // Terraform and OpenTofu take each other's record of the backend for a changed backend.
    const wasOther = Object.values(registries).some(
      (host) => host !== this.program.registry && existsSync(join(stack.directory, '.terraform/providers', host)),
    );
    await this.install(stack, ...(wasOther ? ['-reconfigure'] : []));
  }

  /** Terraform does not lock its plugin cache, so only one stack at a time may use it. */
  private install(stack: Stack, ...options: readonly string[]): Promise<string> {
    writeLockFile(stack.directory, this.program.registry);
    const installing = this.installed.then(() => this.run(stack, ['init', '-input=false', ...options]));
    if (pluginCache()) this.installed = installing.catch(() => {});
    return installing;
  }

  /** Writes the lock file of a folder. @param options For `terraform providers lock`. @param say Gets a line for each package. */
  async lock(stack: Stack, options: readonly string[], say: (line: string) => void): Promise<void> {
    await this.run(stack, ['providers', 'lock', ...options], (line) => /^- Fetching/.test(line) && say(line.slice(2)));
  }

  /** Checks a stack against the schemas of its providers. Needs no login and no state. */
  async validate(stack: Stack): Promise<void> {
    await this.install(stack, '-backend=false');
    await this.run(stack, ['validate']);
  }

  /** @param options For `terraform apply`. @default - none @returns whether anything changed */
  async apply(stack: Stack, progress: Progress = () => {}, ...options: readonly string[]): Promise<boolean> {
    const command = ['apply', '-auto-approve', '-input=false', ...options] as const;
    return !/^No changes\./m.test(await this.run(stack, command, counter(progress)));
  }

  /** @param options For `terraform destroy`. @default - none */
  async destroy(stack: Stack, progress: Progress = () => {}, ...options: readonly string[]): Promise<void> {
    await this.run(stack, ['destroy', '-auto-approve', '-input=false', ...options], counter(progress));
  }

  /**
   * Destroys a stack whose resources may be protected. It does not refresh them, because the cluster and Vault may be gone.
   *
   * @param unprotect Addresses of the resources that must be applied before they can be deleted.
   * @param forget Addresses that are only removed from the state. @default - none
   */
  async destroyProtected(
    stack: Stack,
    unprotect: readonly string[],
    progress: Progress,
    forget: readonly string[] = [],
  ): Promise<void> {
    if (unprotect.length > 0) await this.apply(stack, undefined, ...unprotect.map((address) => `-target=${address}`));
    // After the apply, which would create them again.
    await this.forget(stack, forget);
    await this.destroy(stack, progress, '-refresh=false');
  }

  /** Makes the next apply keep a resource whose creation was interrupted, instead of replacing it. */
  async untaint(stack: Stack, address: string): Promise<void> {
    await this.run(stack, ['untaint', address]);
  }

  /** Removes resources from the state. They continue to exist. */
  async forget(stack: Stack, addresses: readonly string[]): Promise<void> {
    if (addresses.length > 0) await this.run(stack, ['state', 'rm', ...addresses]);
  }

  /** Checks that a stack can be planned, and its state locked. @param options For `terraform plan`. */
  async tryPlan(stack: Stack, ...options: readonly string[]): Promise<void> {
    await this.run(stack, ['plan', '-input=false', ...options]);
  }

  /** Saves a plan, and returns it. @param options For `terraform plan`. @default - none */
  async plan(stack: Stack, ...options: readonly string[]): Promise<Plan> {
    await this.run(stack, ['plan', '-input=false', `-out=${planFile}`, ...options]);
    return this.show(stack);
  }

  /**
   * Gives a plan and its file to `use`, and then deletes them: both contain secrets in clear text. The state is not locked, because an apply
   * rejects the plan if the state has changed.
   *
   * @param saved Content of a plan file. @default - a new plan
   */
  async withPlan<T>(stack: Stack, use: (plan: Plan, file: string) => Promise<T>, saved?: Uint8Array): Promise<T> {
    const file = join(stack.directory, planFile);
    try {
      if (saved) writeFileSync(file, saved, { mode: 0o600 });
      return await withCommittedChecksums(stack.directory, async () =>
        use(saved ? await this.show(stack) : await this.plan(stack, '-lock=false'), file),
      );
    } finally {
      rmSync(file, { force: true });
      rmSync(this.logFile(stack, 'show'), { force: true });
    }
  }

  private async show(stack: Stack): Promise<Plan> {
    const plan: Plan = JSON.parse(await this.run(stack, ['show', '-json', planFile]));
    return this.program.product === 'OpenTofu' ? asTerraformShows(plan) : plan;
  }

  /** Applies the plan of {@link plan} or {@link withPlan}. */
  async applyPlanned(stack: Stack, progress: Progress = () => {}): Promise<void> {
    await this.run(stack, ['apply', '-input=false', planFile], counter(progress));
  }

  /** @throws UserError with Terraform's errors. Its `cause` is the whole output. */
  private async run(
    stack: Stack,
    [command, ...args]: readonly [string, ...string[]],
    onLine: (line: string) => void = () => {},
  ): Promise<string> {
    const logFile = this.logFile(stack, command);
    const lines: string[] = [];
    const cache = pluginCache();
    const env = {
      ...machineVariables(),
      // Without the second variable, Terraform uses its cache only for providers with checksums. It still verifies those.
      ...(cache && { TF_PLUGIN_CACHE_DIR: cache, TF_PLUGIN_CACHE_MAY_BREAK_DEPENDENCY_LOCK_FILE: 'true' }),
      ...this.env,
      TF_CLI_CONFIG_FILE: this.configuration,
      TF_IN_AUTOMATION: '1',
      CHECKPOINT_DISABLE: '1',
    };
    const { program } = this;
    const errors: Buffer[] = [];
    const colours = command === 'show' || command === 'state' ? [] : ['-no-color'];
    const { exitCode } = new Child({
      name: `terraform ${command}`,
      // A subcommand comes before all options.
      command: [program.command, command, ...(command === 'providers' ? [...args, ...colours] : [...colours, ...args])],
      env,
      onStderr: (data) => errors.push(data),
      cwd: stack.directory,
      // On SIGINT Terraform finishes the current resources and writes its state. Its providers do not get the signal.
      stopSignal: 'SIGINT',
      logFile,
      onLine: (line) => {
        lines.push(line);
        onLine(line);
      },
    });
    const code = await exitCode;
    const output = lines.join('\n');
    if (code === 0) return output;
    const stderr = Buffer.concat(errors).toString();
    throw failureOf({ program, command, stack, exitCode: code, output, errors: stderr, env, logFile });
  }

  /** The JSON of a plan has a file of its own: it is long, and tests search it for secrets. */
  private logFile({ name }: Stack, command: string): string {
    return join(this.logFolder, `${name}.${command === 'show' ? 'plan.json' : 'log'}`);
  }
}

function counter(progress: Progress): (line: string) => void {
  let done = 0;
  return (line) => {
    if (/: (Creation|Modifications|Destruction|Import) complete/.test(line)) progress(++done);
  };
}
