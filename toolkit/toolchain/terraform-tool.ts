import { existsSync } from 'node:fs';
import { compareVersions } from '../../config/compare-versions';
import { UserError } from '../../constructs/user-error';
import { type TerraformProgram, terraformProgram } from '../../synth/terraform-program';
import type { Io } from '../io';
import { cachedPath, provideProgram } from './programs';
import { releases } from './releases';
import type { MissingTool, Tool } from './tool';

/** The user's Terraform or OpenTofu, else the Terraform that was fetched. */
export function installedTerraform(): TerraformProgram {
  const [own, fetched] = [terraformProgram(), cachedPath(releases.terraform)];
  return isMissing(own) && existsSync(fetched) ? terraformProgram({ TERRAFORM_BINARY_NAME: fetched }) : own;
}

function isMissing({ command, version }: TerraformProgram): boolean {
  return command === 'terraform' && version === undefined;
}

/** Fetches Terraform if the machine has none. @throws UserError if that fails, or if the user's program is too old. */
export async function requireTerraform(io: Io): Promise<void> {
  if (isMissing(installedTerraform())) await provideProgram(io, releases.terraform);
  await terraformVersion();
}

/** Version of Terraform, or of OpenTofu in its place. @throws UserError if there is none, or it is too old. */
export async function terraformVersion(): Promise<string> {
  const { command, product, version } = installedTerraform();
  if (version && compareVersions(version, releases.terraform.oldest) >= 0) return version;
  const missing =
    command === 'terraform'
      ? 'Terraform is not on PATH'
      : `TERRAFORM_BINARY_NAME: '${command}' is not a program of Terraform or OpenTofu`;
  const found = version ? `${product} ${version} on PATH is too old` : missing;
  const page = product === 'OpenTofu' ? 'opentofu.org/docs/intro/install' : 'developer.hashicorp.com/terraform/install';
  throw new UserError(`${found}. Install ${releases.terraform.oldest} or newer: https://${page}`);
}

/** Finds Terraform, and fetches nothing. */
export async function findTerraform(): Promise<Tool | MissingTool> {
  const name = 'terraform';
  const { command } = installedTerraform();
  const from = command === cachedPath(releases.terraform) ? 'cache' : 'PATH';
  return terraformVersion().then(
    (version) => ({ name, command: [command], version, from }) as const,
    ({ message }: Error) => ({ name, sentence: message }),
  );
}
