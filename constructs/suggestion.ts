import { closest, distance } from 'fastest-levenshtein';

/** Ends an error about an unknown name: with the name that was probably meant, otherwise with `others`. */
export function suggestion(name: string, known: readonly string[], others = `Use ${known.join(', ')}.`): string {
  if (known.length === 0) return others;
  const found = closest(name, known);
  return distance(name, found) <= name.length / 2 ? `Did you mean ${found}?` : others;
}
