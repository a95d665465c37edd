import type { Command } from 'commander';
import { inProject } from '../synth/project-root';
import * as values from './option-values';

/** Arguments and options that several commands have. */
export const environment = ['<environment>', 'name of the environment, such as dev'] as const;
export const strict = ['--strict', 'exit with 1 for warnings too'] as const;
export const json = ['--json', 'report as JSON'] as const;
export const keys = [
  '--keys <folder>',
  'folder with <fingerprint>.asc, the public key of each holder',
  values.existingFolder,
  inProject('environments/keys'),
] as const;
export const dryRun = ['--dry-run', 'show what would happen, and change nothing'] as const;

/** @param example Arguments that work as they are written. */
export function command(parent: Command, name: string, description: string, example: string): Command {
  return parent.command(name).description(description).addHelpText('after', `\nExample:\n  npx strongroom ${example}`);
}
