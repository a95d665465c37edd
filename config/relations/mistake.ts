/** A mistake in the relation of a field to others. */
export type Mistake = readonly [field: string, sentence: string];
