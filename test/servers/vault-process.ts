import { join } from 'node:path';
import { Child } from '../../toolkit/clients/process';
import type { Tool } from '../../toolkit/toolchain/tool';

export interface VaultProcessProps {
  /** Its home and working directory. Relative paths of audit devices begin here. */
  readonly folder: string;
  /** @default - `vault` on PATH */
  readonly tool?: Tool;
  /** Name for messages. @default 'vault' */
  readonly name?: string;
  /** Its variables. It inherits only PATH. @default - none */
  readonly env?: NodeJS.ProcessEnv;
  /** @default - vault.log in `folder` */
  readonly logFile?: string;
}

/** Runs `vault server`. Use it through `startRaftVault` or `VaultNodes`. */
export function spawnVault(args: readonly string[], props: VaultProcessProps): Child {
  const { folder, tool, name = 'vault', env, logFile = join(folder, 'vault.log') } = props;
  return new Child({
    name,
    command: [...(tool?.command ?? ['vault']), 'server', ...args],
    env: { PATH: process.env['PATH'], HOME: folder, ...env },
    cwd: folder,
    logFile,
  });
}
