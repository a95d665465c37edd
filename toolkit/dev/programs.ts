import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { providers } from '../../config/versions';
import { lockFileName, locksText } from '../../synth/lock-file';
import { registries, terraformCommand, terraformProgram } from '../../synth/terraform-program';
import { findProgram } from '../clients/command';
import { Terraform } from '../clients/terraform';
import type { Caller } from '../context';
import type { Io } from '../io';
import { setting } from '../machine';
import { cacheFolder, intoCache } from '../toolchain/cache';
import { installFromConda } from '../toolchain/conda';
import { provideProgram } from '../toolchain/programs';
import { platform, releases } from '../toolchain/releases';
import { terraformVersion } from '../toolchain/terraform-tool';
import { terraformBlock } from './local/local-stacks';

/** Paths of the programs. */
export interface Programs {
  readonly vault: string;
  readonly terraform: string;
  /** Folder with the Vault provider of conda-forge. @default - Terraform installs the provider from the mirror, or from its registry */
  readonly condaProvider?: string | undefined;
}

/** Finds or fetches what a sandbox runs. @throws UserError with the commands that install a program, if that fails. */
export async function providePrograms({ io }: Caller): Promise<Programs> {
  const vault = await provideProgram(io, releases.vault);
  const terraform = await provideTerraform(io);
  return { vault, terraform, condaProvider: isMirrored() ? undefined : await providerFromConda(io) };
}

async function provideTerraform(io: Io): Promise<string> {
  if (!setting('TERRAFORM_BINARY_NAME')) return provideProgram(io, releases.terraform);
  await terraformVersion();
  return findProgram(terraformCommand());
}

function isMirrored(): boolean {
  const mirror = setting('STRONGROOM_PROVIDER_MIRROR');
  return mirror !== undefined && existsSync(join(mirror, providerAddress()));
}

function providerAddress(): string {
  return `${terraformProgram().registry}/hashicorp/vault`;
}

/** The checksums of a project do not cover this build, so only a sandbox uses it. */
async function providerFromConda(io: Io): Promise<string | undefined> {
  const name = 'terraform-provider-vault';
  const cached = `fetched-${name}-${providers.vault}`;
  const plugins = join(
    cacheFolder,
    cached,
    'plugins',
    registries.Terraform,
    'hashicorp/vault',
    providers.vault,
    platform,
  );
  if (existsSync(plugins)) return plugins;
  try {
    await io.withStatus((status) =>
      intoCache(cached, (folder) => installFromConda(name, providers.vault, folder, status)),
    );
    return plugins;
  } catch (error) {
    io.info(`Terraform takes the Vault provider from its cache, or downloads it (${(error as Error).message}).`);
    return undefined;
  }
}

/** Installs and verifies the Vault provider in a new folder, once for all stacks. */
export async function installProvider({ terraform, condaProvider }: Programs, directory: string): Promise<void> {
  const installed = join(directory, '.terraform/providers', providerAddress(), providers.vault);
  mkdirSync(installed, { recursive: true });
  // Terraform follows a link only in the place of a platform's folder.
  if (condaProvider) return symlinkSync(condaProvider, join(installed, platform));
  writeFileSync(join(directory, 'cdk.tf.json'), JSON.stringify({ terraform: terraformBlock }));
  await new Terraform({ TERRAFORM_BINARY_NAME: terraform }, directory).init({ name: 'provider', directory });
}

/** Takes the place of `terraform init` in the folder of a stack. With checksums, each command would verify the provider again. */
export function shareProvider(installed: string, directory: string): void {
  symlinkSync(join(installed, '.terraform'), join(directory, '.terraform'));
  const lock = { address: providerAddress(), version: providers.vault, hashes: [] };
  writeFileSync(join(directory, lockFileName), locksText([lock]));
}
