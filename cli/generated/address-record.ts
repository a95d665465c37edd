import { spawnSync } from 'node:child_process';
import { type Addresses, addressesOf, addressesSchema } from '../../checks/addresses';
import { UserError } from '../../constructs/user-error';
import { type FileKind, mark } from './file-kind';
import { textAt } from './stale-files';

const recordFile = 'addresses.json';

/** The Terraform addresses of the resources that hold data. */
export const addressRecord: FileKind = {
  places: [recordFile],
  files: (_, stacks) => {
    const note = `${mark} These resources hold data, and must keep their Terraform addresses.`;
    return [[recordFile, `${JSON.stringify({ '//': note, environments: addressesOf(stacks) }, null, 2)}\n`]];
  },
  isMarked: (text) => text.includes(`"//": "${mark}`),
};

/**
 * Reads the record. If it was deleted, reads its last version in Git, so that deleting it approves nothing.
 *
 * @throws UserError if it is damaged.
 */
export function recordedAddresses(root: string): Addresses {
  const text = marked(textAt(root, recordFile)) ?? marked(lastCommitted(root, recordFile));
  if (text === undefined) return {};
  try {
    return addressesSchema.parse(JSON.parse(text).environments);
  } catch {
    throw new UserError(
      `${recordFile} is damaged. After a merge, keep the entries of both sides. Otherwise, restore it: git checkout HEAD -- ${recordFile}`,
    );
  }
}

function marked(text: string | undefined): string | undefined {
  return text !== undefined && addressRecord.isMarked(text) ? text : undefined;
}

function lastCommitted(root: string, path: string): string | undefined {
  const git = (...args: readonly string[]) =>
    spawnSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: Infinity }).stdout;
  const commit = git('rev-list', '-1', 'HEAD', '--', path)?.trim();
  // The last commit that changed the file has either written or deleted it.
  return commit ? git('show', `${commit}:./${path}`) || git('show', `${commit}^:./${path}`) : undefined;
}
