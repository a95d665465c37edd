// Slow sweeps run in full, unless STRONGROOM_SAMPLE has a seed. What guards a promise or a security gate is never sampled.
import { createHash } from 'node:crypto';

/** Returns the seed of this run, or undefined if all cases run. */
function seedOfRun(): string | undefined {
  const seed = process.env['STRONGROOM_SAMPLE'];
  return seed && seed !== 'all' ? seed : undefined;
}

/**
 * Returns the cases that this run checks, in their order, and prints the others. The choice depends only on the seed and the names.
 * No case may need another one.
 *
 * @param sweep What the cases are, in the plural.
 * @param size Number of cases in a sample.
 */
export function sampleOf<Case>(
  sweep: string,
  cases: readonly Case[],
  size: number,
  nameOf: (item: Case) => string = String,
): readonly Case[] {
  const seed = seedOfRun();
  if (seed === undefined || cases.length <= size) return cases;
  const rank = (item: Case) =>
    createHash('sha256')
      .update(`${seed}\n${sweep}\n${nameOf(item)}`)
      .digest()
      .readUInt32BE();
  const chosen = new Set(cases.toSorted((a, b) => rank(a) - rank(b)).slice(0, size));
  const leftOut = cases.filter((item) => !chosen.has(item)).map((item) => nameOf(item));
  console.error(`SAMPLE ${seed}: ${size} of ${cases.length} ${sweep}. Left out: ${leftOut.join(', ')}`);
  return cases.filter((item) => chosen.has(item));
}

/** Returns how many cases this run checks, of a sweep whose cases are all alike. */
export function sampleSize(sweep: string, all: number, size: number): number {
  const seed = seedOfRun();
  if (seed === undefined) return all;
  console.error(`SAMPLE ${seed}: ${size} of ${all} ${sweep}`);
  return size;
}
