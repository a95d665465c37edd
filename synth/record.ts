// Reads addresses.json: what the program was at its last `check --write`. The synthesis has no other knowledge of what is deployed.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import type { Project, RemovedMounts } from '../config/project';
import type { FirstAddresses } from '../constructs/terraform/stable-addresses';
import { UserError } from '../constructs/user-error';

export const recordFile = 'addresses.json';

const byName = <Value extends z.ZodType>(value: Value) => z.record(z.string(), value);

/** Values that a rule compares, by the name of their argument or field. Null stands for one that is not set. */
const facts = byName(z.json());

const resource = z.object({
  /** Construct path below the stack. */
  path: z.string(),
  /** Its identity, if it has one. */
  id: z.string().exactOptional(),
  /** The address from which states of earlier versions move. */
  from: z.string().exactOptional(),
  /** Whether it holds data. */
  data: z.boolean().exactOptional(),
  facts: facts.exactOptional(),
});

const schema = z.object({
  version: z.union([z.literal(1), z.literal(2)]).default(1),
  /** By environment. */
  fields: byName(facts).default({}),
  /** By environment, by stack without its environment, and by Terraform address. */
  environments: byName(byName(byName(resource))),
  /** Types of the mounts whose removal was approved, by environment and by path. */
  removedMounts: byName(byName(z.string())).exactOptional(),
});

export type Facts = z.infer<typeof facts>;
export type RecordedResource = z.infer<typeof resource>;
export type ProjectRecord = Omit<z.infer<typeof schema>, 'version'>;

/** Whether Strongroom has written a text. */
export function isRecord(text: string): boolean {
  return text.includes('"//": "Written by `npx strongroom check --write`.');
}

/**
 * Reads the record of a project. If it was deleted, reads its last version in Git, so that deleting it approves nothing.
 *
 * @throws UserError if it is damaged.
 */
export function readRecord(root: string): ProjectRecord {
  const file = join(root, recordFile);
  const present = existsSync(file) ? readFileSync(file, 'utf8') : '';
  return isRecord(present) ? parseRecord(present) : committedRecord(root);
}

/** Reads the record that other checkouts get. It is empty outside a Git repository. @throws UserError if it is damaged. */
export function committedRecord(root: string): ProjectRecord {
  return parseRecord(lastCommitted(root));
}

function parseRecord(text: string): ProjectRecord {
  if (!isRecord(text)) return { fields: {}, environments: {} };
  try {
    const { version, ...record } = schema.parse(JSON.parse(text));
    // The first version listed only what holds data.
    if (version === 1) for (const [, , one] of entriesOf(record)) one.data = true;
    return record;
  } catch {
    throw new UserError(
      `${recordFile} is damaged. After a merge, keep the entries of both sides. Otherwise, restore it: git checkout HEAD -- ${recordFile}`,
    );
  }
}

/** Finds the first addresses in the record of a project. A damaged record has none: commands for incidents must work without it. */
export function firstAddresses(root: string): FirstAddresses {
  const first = new Map<string, string | undefined>();
  try {
    for (const [stack, address, { id, from }] of entriesOf(readRecord(root))) {
      first.set(`${stack} ${typeOf(address)} ${id}`, from);
    }
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
  }
  return (stack, type, identity) => first.get(`${stack} ${type} ${identity}`);
}

/** Returns the removed mounts that the policies of CI still cover. A damaged record has none. */
export function removedMountsOf({ root, removedMounts }: Project): RemovedMounts {
  try {
    return removedMounts ?? readRecord(root).removedMounts ?? {};
  } catch (error) {
    if (error instanceof UserError) return {};
    throw error;
  }
}

export function typeOf(address: string): string {
  return address.slice(0, address.indexOf('.'));
}

function entriesOf({ environments }: ProjectRecord): readonly (readonly [string, string, RecordedResource])[] {
  return Object.entries(environments).flatMap(([environment, parts]) =>
    Object.entries(parts).flatMap(([part, resources]) =>
      Object.entries(resources).map(([address, one]) => [`${environment}-${part}`, address, one] as const),
    ),
  );
}

function lastCommitted(root: string): string {
  const git = (...args: readonly string[]) =>
    spawnSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: Infinity }).stdout ?? '';
  const commit = git('rev-list', '-1', 'HEAD', '--', recordFile).trim();
  // The last commit that changed the file has either written or deleted it.
  return commit && (git('show', `${commit}:./${recordFile}`) || git('show', `${commit}^:./${recordFile}`));
}
