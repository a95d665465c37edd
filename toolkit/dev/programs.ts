import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { lockFileName, locksText, readLocks } from '../../synth/lock-file';
import { terraformCommand } from '../../synth/terraform-program';
import { findProgram } from '../clients/command';
import { Terraform, terraformVersion } from '../clients/terraform';
import type { Caller } from '../context';
import { terraformBlock } from './local/local-stacks';

/** Paths of the programs. */
export interface Programs {
  readonly vault: string;
  readonly terraform: string;
}

export async function providePrograms(_caller: Caller): Promise<Programs> {
  await terraformVersion();
  return { vault: findProgram('vault'), terraform: findProgram(terraformCommand()) };
}

/** Installs and verifies the Vault provider in a new folder, once for all stacks. */
export async function installProvider({ terraform }: Programs, directory: string): Promise<void> {
  mkdirSync(directory);
  writeFileSync(join(directory, 'cdk.tf.json'), JSON.stringify({ terraform: terraformBlock }));
  await new Terraform({ TERRAFORM_BINARY_NAME: terraform }, directory).init({ name: 'provider', directory });
}

/** Takes the place of `terraform init` in the folder of a stack. With checksums, each command would verify the provider again. */
export function shareProvider(installed: string, directory: string): void {
  symlinkSync(join(installed, '.terraform'), join(directory, '.terraform'));
  const locks = readLocks(join(installed, lockFileName)).map((lock) => ({ ...lock, hashes: [] }));
  writeFileSync(join(directory, lockFileName), locksText(locks));
}
