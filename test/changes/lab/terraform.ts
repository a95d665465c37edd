import { copyFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { providers } from '../../../config/versions';
import { Child } from '../../../toolkit/clients/process';
import { writeConfiguration } from '../../../toolkit/clients/terraform-installation';
import { Skip } from '../../e2e/results';

/** The block `terraform` of every configuration. */
export const requirements = { required_providers: { vault: { source: 'hashicorp/vault', version: providers.vault } } };

const LOCK = '.terraform.lock.hcl';

export interface Outcome {
  readonly errors: readonly { readonly address: string; readonly message: string }[];
  /** What the plan has, without reads and moves. */
  readonly changes: readonly { readonly address: string; readonly action: string }[];
}

/** Installs the provider once, for all folders directly below `folder`. @throws Skip if it cannot be had. */
export async function installProvider(folder: string): Promise<void> {
  writeFileSync(join(folder, 'main.tf.json'), JSON.stringify({ terraform: requirements }));
  const env = { ...process.env, TF_CLI_CONFIG_FILE: writeConfiguration(folder), CHECKPOINT_DISABLE: '1' };
  const logFile = join(folder, 'init.log');
  const init = new Child({
    name: 'terraform init',
    command: ['terraform', 'init', '-input=false'],
    env,
    cwd: folder,
    logFile,
  });
  if ((await init.exitCode) !== 0) throw new Skip(`provider vault ${providers.vault} cannot be installed (${logFile})`);
}

/** Plans or applies the configuration in `cwd`. */
export async function terraform(
  command: 'plan' | 'apply',
  cwd: string,
  variables: NodeJS.ProcessEnv,
): Promise<Outcome> {
  copyFileSync(join(dirname(cwd), LOCK), join(cwd, LOCK));
  const errors: Outcome['errors'][number][] = [];
  const changes: Outcome['changes'][number][] = [];
  const onLine = (line: string) => {
    const { type, change, diagnostic } = line.startsWith('{') ? JSON.parse(line) : ({} as Record<string, undefined>);
    if (type === 'planned_change' && !['read', 'move', 'noop'].includes(change.action)) {
      changes.push({ address: change.resource.addr, action: change.action });
    }
    if (diagnostic?.severity === 'error') {
      const message = `${diagnostic.summary} ${diagnostic.detail}`.replace(/\s+/g, ' ').trim();
      errors.push({ address: diagnostic.address ?? '', message });
    }
  };
  const logFile = join(cwd, 'terraform.log');
  const { exitCode } = new Child({
    name: `terraform ${command}`,
    command: ['terraform', command, '-json', '-input=false', ...(command === 'apply' ? ['-auto-approve'] : [])],
    env: {
      PATH: process.env['PATH'],
      HOME: cwd,
      CHECKPOINT_DISABLE: '1',
      TF_DATA_DIR: join(dirname(cwd), '.terraform'),
      // Terraform and its provider spend half of their time collecting garbage otherwise.
      GOGC: '400',
      ...variables,
    },
    cwd,
    logFile,
    stopSignal: 'SIGINT',
    onLine,
  });
  // The errors of a crashed provider name resources that have nothing to do with it.
  const isCrash = () => errors.some(({ message }) => message.startsWith('Plugin did not respond'));
  if ((await exitCode) !== 0 && (errors.length === 0 || isCrash()))
    throw new Error(`terraform ${command} failed (${logFile})`);
  return { errors, changes };
}
