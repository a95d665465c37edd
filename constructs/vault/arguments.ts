import type { IConstruct } from 'constructs';
import type { z } from 'zod';
import { mistakesIn } from '../explain';
import { newId } from '../props';
import { recordText } from '../terraform/keep-text';
import { UserError } from '../user-error';
import { vaultName } from './formats';

/**
 * Refuses an argument that is not one of the props.
 *
 * @param place Construct or function that got the argument.
 */
export function checkArgument(place: IConstruct | string, name: string, schema: z.ZodType, value: unknown): void {
  const [mistake] = mistakesIn(schema, value);
  if (mistake) throw new UserError(`${typeof place === 'string' ? place : place.node.path}: ${name}: ${mistake}`);
  if (typeof place !== 'string') recordText(place, value);
}

/** Returns the name of a new construct in `parent`, which is also its name in Vault. */
export function newName(parent: IConstruct, name: string, schema: z.ZodType = vaultName): string {
  return newId(parent, name, schema, 'name');
}
