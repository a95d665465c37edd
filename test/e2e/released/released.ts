import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Block } from '../../../synth/terraform-json';
import type { Plan } from '../../../toolkit/clients/terraform';
import { Skip } from '../results';
import { runFolder } from '../run-folder';

/** It has the most kinds of resources: also those of a recovery region. */
export const environmentName = 'prod';

/** What has data, or a name that others depend on. */
const kept = /^aws_(iam_role|kms_(replica_)?key|s3_bucket|eks_(cluster|node_group)|secretsmanager_secret|vpc)$/;

export function folderFor(name: string): string {
  const folder = join(runFolder, 'released', name);
  mkdirSync(folder, { recursive: true });
  return folder;
}

/** Returns a stack as the released commit has synthesized it. @throws Skip without its checkout. */
export function releasedStack(name: string): Block | undefined {
  const stacks = join(process.env['STRONGROOM_RELEASED'] ?? runFolder, 'cdktf.out/stacks');
  if (!process.env['STRONGROOM_RELEASED'] || !existsSync(stacks)) {
    throw new Skip('STRONGROOM_RELEASED names no checkout of 5693f84 in which npm start has run');
  }
  const file = join(stacks, name, 'cdk.tf.json');
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
}

/** @returns what the plan does. @throws Error if it replaces anything, or deletes what must stay. */
export function requireNoReplacement({ resource_changes = [] }: Plan): string {
  const lost = resource_changes
    .filter(({ type, change: { actions } }) => actions.includes('delete') && (actions.length > 1 || kept.test(type)))
    .map(
      ({ address, change }) => `${address}: ${change.actions.join(' and ')} ${change.replace_paths?.join(' ') ?? ''}`,
    );
  if (lost.length > 0) throw new Error(`it would replace or delete:\n${lost.join('\n')}`);
  const count = (action: string) => resource_changes.filter(({ change }) => change.actions.includes(action)).length;
  return ['no-op', 'create', 'update', 'delete'].map((action) => `${count(action)} ${action}`).join(', ');
}
