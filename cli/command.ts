import type { Command } from 'commander';
import { inProject } from '../synth/project-root';
import * as values from './option-values';

/** Arguments and options that several commands have. */
export const environment = ['<environment>', 'name of the environment, such as dev'] as const;
export const strict = ['--strict', 'exit with 1 for warnings too'] as const;
export const json = ['--json', 'report as JSON'] as const;
export const keys = [
  '--keys <folder>',
  'folder with the public key of each holder, as <fingerprint>.asc, or <holder>.asc for a holder without a fingerprint',
  values.existingFolder,
  inProject('environments/keys'),
] as const;
export const threshold = [
  '--threshold <number>',
  'number of holders who must act together (default: more than half of them; at least 2, and in production 3)',
] as const;
export const size = [
  '--size <size>',
  'small: 3 small Vault servers for the stage dev; medium: 3 servers for staging; production: 5 servers for prod (default: small)',
] as const;
export const dryRun = ['--dry-run', 'show what would happen, and change nothing'] as const;

/** @param example Arguments that work as they are written. */
export function command(parent: Command, name: string, description: string, example: string): Command {
  return parent.command(name).description(description).addHelpText('after', `\nExample:\n  npx strongroom ${example}`);
}
