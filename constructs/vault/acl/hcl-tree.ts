/** `key = value`, or a block with labels: `path "a/*" { … }` has two keys. */
export interface HclItem {
  readonly keys: readonly string[];
  readonly value: HclValue;
  readonly line: number;
}

export type HclValue = HclObject | HclList | HclLiteral;

export interface HclObject {
  readonly kind: 'object';
  readonly items: readonly HclItem[];
}

interface HclList {
  readonly kind: 'list';
  readonly values: readonly HclValue[];
}

interface HclLiteral {
  readonly kind: 'literal';
  readonly value: string | number | boolean;
}

/** Receives a part of a text that Vault accepts without an error, but does not read as it is written. */
export type OnIgnored = (line: number, message: string) => void;
