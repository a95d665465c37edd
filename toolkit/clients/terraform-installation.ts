import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { providers } from '../../config/versions';
import { UserError } from '../../constructs/user-error';
import { registries, terraformProgram } from '../../synth/terraform-program';
import { setting } from '../machine';

/** Writes {@link installationConfiguration} to a folder. @returns path for `TF_CLI_CONFIG_FILE` */
export function writeConfiguration(folder: string, registry: string = terraformProgram().registry): string {
  mkdirSync(folder, { recursive: true });
  const file = resolve(folder, 'terraformrc');
  writeFileSync(file, installationConfiguration(setting('STRONGROOM_PROVIDER_MIRROR'), [registry]));
  return file;
}

/**
 * Terraform's CLI configuration: it may install our four providers and no other. A state file can name any provider, which Terraform
 * would otherwise install and run with the credentials of the caller.
 *
 * @param mirror Folder laid out as a filesystem mirror. It is the only source of the providers that it has; the registry has the rest.
 * @param hosts @default - the registries of Terraform and of OpenTofu
 * @see https://developer.hashicorp.com/terraform/cli/config/config-file#provider-installation
 */
export function installationConfiguration(
  mirror: string | undefined,
  hosts: readonly string[] = Object.values(registries),
): string {
  if (mirror) requireMirror('STRONGROOM_PROVIDER_MIRROR', mirror, hosts);
  const all = hosts.flatMap((host) => Object.keys(providers).map((name) => `${host}/hashicorp/${name}`));
  const mirrored = all.filter((address) => mirror && existsSync(join(mirror, address)));
  const block = (method: string, addresses: readonly string[], path = '') =>
    addresses.length > 0 ? `  ${method} {\n${path}    include = ${JSON.stringify(addresses)}\n  }\n` : '';
  return [
    'provider_installation {\n',
    block('filesystem_mirror', mirrored, `    path = ${JSON.stringify(resolve(mirror ?? ''))}\n`),
    block(
      'direct',
      all.filter((address) => !mirrored.includes(address)),
    ),
    '}\n',
  ].join('');
}

/** @param place Option or variable that names the folder. @throws UserError if the folder has no providers of these registries. */
export function requireMirror(place: string, mirror: string, hosts: readonly string[]): void {
  if (hosts.some((host) => existsSync(join(mirror, host, 'hashicorp')))) return;
  const program = hosts[0] === registries.OpenTofu ? 'tofu' : 'terraform';
  throw new UserError(
    `${place}: '${mirror}' has no folder ${hosts[0]}/hashicorp. Name a folder that ${program} providers mirror wrote.`,
  );
}

/** Folder that saves a download for each stack. A mirror needs none. */
export function pluginCache(): string | undefined {
  if (setting('STRONGROOM_PROVIDER_MIRROR')) return undefined;
  const folder = join(setting('XDG_CACHE_HOME') ?? join(homedir(), '.cache'), 'strongroom/terraform-plugins');
  mkdirSync(folder, { recursive: true });
  return folder;
}
