import { dirname } from 'node:path';
import { UserError } from './user-error';

/** A second copy of Strongroom in this process has another object, even if it was loaded from the same folder. */
const thisCopy = { folder: dirname(__dirname) };
const mark = Symbol.for('strongroom.copy');

/**
 * Marks an app or a configuration as used by this copy of Strongroom. Stacks find constructs with `instanceof`, so they would
 * silently miss those of another copy.
 *
 * @throws UserError if another copy has marked it.
 */
export function requireOneCopy(shared: object): void {
  if (!(mark in shared)) Object.defineProperty(shared, mark, { value: thisCopy });
  const other: typeof thisCopy = Reflect.get(shared, mark);
  if (other === thisCopy) return;
  throw new UserError(
    `This process has two copies of Strongroom: ${other.folder} and ${thisCopy.folder}. ` +
      "Run the project's own command, npx strongroom. If `npm ls strongroom` shows two, remove one.",
  );
}
