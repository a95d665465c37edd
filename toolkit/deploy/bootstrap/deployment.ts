import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { UserError } from '../../../constructs/user-error';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Block } from '../../../synth/terraform-json';
import { terraformCommand } from '../../../synth/terraform-program';
import { type Plan, type Progress, Terraform } from '../../clients/terraform';
import type { Target } from '../../context';
import { type State, StateStore } from '../../terraform/state-store';
import { existingResources } from './existing-resources';
import { readForeignProvider } from './foreign-provider';
import { deleteSharedStates } from './shared-states';

export interface Change {
  /** For example `create`, `import and update`, or `delete and create`. */
  readonly action: string;
  readonly type: string;
  /** Path of the construct in its stack. */
  readonly path: string;
}

/**
 * Deploys the bootstrap stack. Terraform works in a copy of the stack's folder, with the state in a file until the bucket exists.
 *
 * After an interruption, or if the state is lost, the next run imports the resources that exist.
 */
export class Deployment {
  readonly name: string;
  readonly directory: string;
  readonly state: StateStore;
  private readonly terraform: Terraform;

  /** @param files Folder for the files of commands. @default - `.strongroom`, next to the folder of the synthesis */
  constructor(
    private readonly target: Target,
    private stack: SynthesizedStack,
    files = resolve(stack.directory, '../../../.strongroom'),
  ) {
    const folder = join(files, 'bootstrap', target.environment.name);
    this.name = stack.name;
    this.directory = join(folder, 'work');
    this.state = new StateStore(target, stack.name, join(folder, 'terraform.tfstate'));
    this.terraform = new Terraform(target.identity.variablesOf('AWS_'), join(folder, 'logs'));
  }

  /** Plans the deployment. Changes nothing in AWS. */
  async plan(): Promise<{ readonly changes: readonly Change[]; readonly stateInBucket: boolean }> {
    await this.state.load();
    const { stored } = this.state;
    const state = stored ?? this.state.readFile();
    this.stack = await readForeignProvider(this.target, this.stack, state);
    this.writeFolder();
    await this.terraform.init(this);
    await this.keepInterrupted(state);
    const existing = await existingResources(this.target, this.stack, state);
    const blocks = existing.map(({ address: to, id }) => ({ to, id }));
    writeFileSync(join(this.directory, 'imports.tf.json'), JSON.stringify({ import: blocks }, null, 2));
    // A lock would change the bucket. The apply takes one, and rejects the plan if the state has changed.
    const plan = await this.terraform.plan(this, '-lock=false');
    return { changes: this.changesIn(plan), stateInBucket: stored !== undefined };
  }

  /** Applies the plan, and moves the state to the bucket. */
  async apply(progress: Progress): Promise<void> {
    await this.terraform.applyPlanned(this, progress);
    if (!this.state.stored) await this.state.moveToBucket();
  }

  /**
   * Destroys the stack, and with it the bucket that has its state, or the states in an existing one. The identity provider of CI stays: other roles of the account can need it.
   *
   * @param changed Addresses of the resources that must be applied before they can be deleted.
   */
  async destroy(changed: ReadonlySet<string>, progress: Progress): Promise<void> {
    await this.state.load();
    this.state.moveToFile();
    await deleteSharedStates(this.target);
    this.writeFolder();
    await this.terraform.init(this);
    const managed = this.state.readFile()?.resources.filter(({ mode }) => mode === 'managed');
    const left = new Set(managed?.map(({ type, name }) => `${type}.${name}`));
    const shared = this.stack.resources('aws_iam_openid_connect_provider').map(({ address }) => address);
    await this.terraform.forget(
      this,
      shared.filter((address) => left.has(address)),
    );
    const unprotect = [...changed].filter((address) => left.has(address));
    await this.terraform.destroyProtected(this, unprotect, progress);
    this.state.deleteFile();
  }

  private writeFolder(): void {
    const unsaved = join(this.directory, 'errored.tfstate');
    if (existsSync(unsaved)) {
      throw new UserError(
        `An earlier run could not save its state, and wrote it to ${unsaved}. Compare it with the state in the bucket. ` +
          `If it is newer, run ${terraformCommand()} -chdir=${this.directory} state push errored.tfstate. Then delete the file.`,
      );
    }
    rmSync(this.directory, { recursive: true, force: true });
    mkdirSync(this.directory, { recursive: true });
    const { terraform, ...json } = this.stack.json;
    const backend = this.state.stored ? {} : { backend: { local: { path: this.state.file } } };
    const file = { ...json, terraform: { ...(terraform as Block), ...backend } };
    writeFileSync(join(this.directory, 'cdk.tf.json'), JSON.stringify(file, null, 2));
  }

  /** Terraform would replace resources whose creation was interrupted. They can hold data, or a name that is unique in AWS. */
  private async keepInterrupted(state: State | undefined): Promise<void> {
    const tainted = state?.resources.filter(({ instances }) => instances.some(({ status }) => status === 'tainted'));
    const addresses = tainted?.map(({ type, name }) => `${type}.${name}`) ?? [];
    if (this.state.stored && addresses.length > 0) {
      const commands = addresses.map((address) => `${terraformCommand()} -chdir=${this.directory} untaint ${address}`);
      throw new UserError(
        `Terraform would replace ${addresses.join(', ')}, because the creation was interrupted. Check that nothing is missing, run ` +
          `${commands.join(' and ')}, then this command again.`,
      );
    }
    for (const address of addresses) await this.terraform.untaint(this, address);
  }

  private changesIn({ resource_changes = [] }: Plan): readonly Change[] {
    const paths = new Map(this.stack.allResources().map(({ address, path }) => [address, path]));
    const changes = resource_changes.flatMap(({ address, type, change }) => {
      const all = [...(change.importing ? ['import'] : []), ...change.actions];
      const actions = all.filter((action) => action !== 'no-op' && action !== 'read');
      const path = paths.get(address)?.slice(this.name.length + 1) ?? address;
      return actions.length > 0 ? [{ action: actions.join(' and '), type, path }] : [];
    });
    return changes.sort((a, b) => (a.path < b.path ? -1 : 1));
  }
}
