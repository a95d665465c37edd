import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { UserError } from '../../constructs/user-error';
import { inProject } from '../../synth/load-project';
import { Child } from './process';

/** Folder of a stack. */
interface Stack {
  readonly name: string;
  /** Folder with its `cdk.tf.json`. */
  readonly directory: string;
}

/** Called with the number of resources that are done. */
export type Progress = (done: number) => void;

/** Output of `terraform show -json` for a plan. */
export interface Plan {
  readonly resource_changes?: readonly ResourceChange[];
  readonly output_changes?: Readonly<Record<string, { readonly actions: readonly string[] }>>;
  /** Whether an apply would change anything. */
  readonly applyable?: boolean;
}

export interface ResourceChange {
  readonly address: string;
  readonly type: string;
  /** For example `replace_because_tainted`. */
  readonly action_reason?: string;
  readonly change: {
    readonly actions: readonly string[];
    /** Present if the resource exists and is imported into the state. */
    readonly importing?: { readonly id: string };
    readonly before: Readonly<Record<string, unknown>> | null;
    readonly after: Readonly<Record<string, unknown>> | null;
    readonly after_unknown: Readonly<Record<string, unknown>>;
    /** Paths of the attributes that cause a replacement. */
    readonly replace_paths?: readonly (readonly (string | number)[])[];
  };
}

/** Gets `<stack>.log` for each stack. A region names its own, because root's files in the checkout would block the user's commands. */
export const logFolder = process.env['STRONGROOM_LOGS'] || inProject('.strongroom/logs');

const planFile = 'again.tfplan';
const registry = 'registry.terraform.io/hashicorp';
const providers = ['aws', 'helm', 'kubernetes', 'vault'] as const;

/** Runs Terraform in the folders of stacks. */
export class Terraform {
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
    this.configuration = writeConfiguration(logFolder);
  }

  /**
   * Installs the providers of a stack.
   *
   * @throws UserError if the stack or its state needs a provider that is not one of ours.
   */
  async init(stack: Stack): Promise<void> {
    await this.install(stack).catch((error: Error) => {
      const missing = /provider (\S+)\s+was\s+not\s+found/.exec(String(error.cause))?.[1];
      if (!missing || providers.some((name) => missing === `${registry}/${name}`)) throw error;
      throw new UserError(
        `${stack.name}: its state needs the provider ${missing}, which no stack of this program uses. It was not installed. ` +
          'Find out who wrote it into the state before you apply anything.',
      );
    });
  }

  /** Terraform does not lock its plugin cache, so only one stack at a time may use it. */
  private install(stack: Stack, ...options: readonly string[]): Promise<string> {
    const installing = this.installed.then(() => this.run(stack, ['init', '-input=false', ...options]));
    if ('TF_PLUGIN_CACHE_DIR' in pluginCache()) this.installed = installing.catch(() => {});
    return installing;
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
      return await use(saved ? await this.show(stack) : await this.plan(stack, '-lock=false'), file);
    } finally {
      rmSync(file, { force: true });
      rmSync(this.logFile(stack, 'show'), { force: true });
    }
  }

  private async show(stack: Stack): Promise<Plan> {
    return JSON.parse(await this.run(stack, ['show', '-json', planFile]));
  }

  /** Applies the plan of {@link plan} or {@link withPlan}. */
  async applyPlanned(stack: Stack, progress: Progress = () => {}): Promise<void> {
    await this.run(stack, ['apply', '-input=false', planFile], counter(progress));
  }

  /** @throws UserError with the last lines of Terraform's output. Its `cause` is the whole output. */
  private async run(
    stack: Stack,
    [command, ...args]: readonly [string, ...string[]],
    onLine: (line: string) => void = () => {},
  ): Promise<string> {
    const logFile = this.logFile(stack, command);
    const lines: string[] = [];
    const { exitCode } = new Child({
      name: `terraform ${command}`,
      command: ['terraform', command, ...(command === 'show' || command === 'state' ? [] : ['-no-color']), ...args],
      env: {
        ...neutralVariables(),
        ...pluginCache(),
        ...this.env,
        TF_CLI_CONFIG_FILE: this.configuration,
        TF_IN_AUTOMATION: '1',
        CHECKPOINT_DISABLE: '1',
      },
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
    if (code === 0) return lines.join('\n');
    const lock = /Error acquiring the state lock[\s\S]*?\bID:\s+(\S+)[\s\S]*?\bWho:\s+(\S+)/.exec(lines.join('\n'));
    if (lock) {
      throw new UserError(
        `${stack.name}: ${lock[2]} is working on it and has locked its state. Wait until that run has ended. If it was killed, run ` +
          `terraform -chdir=${stack.directory} force-unlock ${lock[1]}, then this command again.`,
        { cause: lines.join('\n') },
      );
    }
    const message = `terraform ${command} of ${stack.name} failed with ${code} (${logFile}):\n${lines.slice(-20).join('\n').trim()}`;
    throw new UserError(message, { cause: lines.join('\n') });
  }

  /** The JSON of a plan has a file of its own: it is long, and tests search it for secrets. */
  private logFile({ name }: Stack, command: string): string {
    return join(this.logFolder, `${name}.${command === 'show' ? 'plan.json' : 'log'}`);
  }
}

/** Version of the Terraform on PATH. @throws UserError if there is none, or it is too old. */
export async function terraformVersion(): Promise<string> {
  const { stdout } = await promisify(execFile)('terraform', ['version', '-json']).catch(() => ({ stdout: '{}' }));
  const version: string | undefined = JSON.parse(stdout).terraform_version;
  const [major = 0, minor = 0] = (version ?? '').split('.').map(Number);
  if (version && (major > 1 || minor >= 11)) return version;
  const found = version ? `Terraform ${version} on PATH is too old` : 'Terraform is not on PATH';
  throw new UserError(`${found}. Install 1.11 or newer: https://developer.hashicorp.com/terraform/install`);
}

/** Writes {@link installationConfiguration} to a folder. @returns path for `TF_CLI_CONFIG_FILE` */
export function writeConfiguration(folder: string): string {
  mkdirSync(folder, { recursive: true });
  const file = resolve(folder, 'terraformrc');
  writeFileSync(file, installationConfiguration());
  return file;
}

/**
 * Terraform's CLI configuration: it may install our four providers and no other. A state file can name any provider, which Terraform
 * would otherwise install and run with the credentials of the caller.
 *
 * @param mirror Folder laid out as a filesystem mirror. It is the only source of the providers that it has; the registry has the rest.
 * @see https://developer.hashicorp.com/terraform/cli/config/config-file#provider-installation
 */
export function installationConfiguration(mirror = process.env['STRONGROOM_PROVIDER_MIRROR']): string {
  if (mirror && !existsSync(join(mirror, registry))) {
    throw new UserError(
      `STRONGROOM_PROVIDER_MIRROR: '${mirror}' has no folder ${registry}. Name a folder that terraform providers mirror wrote.`,
    );
  }
  const mirrored = providers.filter((name) => mirror && existsSync(join(mirror, registry, name)));
  const block = (method: string, names: readonly string[], path = '') =>
    names.length > 0
      ? `  ${method} {\n${path}    include = ${JSON.stringify(names.map((name) => `${registry}/${name}`))}\n  }\n`
      : '';
  return [
    'provider_installation {\n',
    block('filesystem_mirror', mirrored, `    path = ${JSON.stringify(mirror)}\n`),
    block(
      'direct',
      providers.filter((name) => !mirrored.includes(name)),
    ),
    '}\n',
  ].join('');
}

function neutralVariables(): NodeJS.ProcessEnv {
  const configuring = /^(AWS|TF|VAULT|KUBE|HELM)_/;
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !configuring.test(name)));
}

/** Avoids a download for each stack. The second variable is needed because the stacks have no lock files. */
function pluginCache(): NodeJS.ProcessEnv {
  if (process.env['STRONGROOM_PROVIDER_MIRROR']) return {};
  const folder = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'strongroom/terraform-plugins');
  mkdirSync(folder, { recursive: true });
  return { TF_PLUGIN_CACHE_DIR: folder, TF_PLUGIN_CACHE_MAY_BREAK_DEPENDENCY_LOCK_FILE: 'true' };
}

function counter(progress: Progress): (line: string) => void {
  let done = 0;
  return (line) => {
    if (/: (Creation|Modifications|Destruction|Import) complete/.test(line)) progress(++done);
  };
}
