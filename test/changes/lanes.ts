// A lane is one construct, and the states that it goes through. Lanes are independent, so one apply changes all of them.

import { Construct } from 'constructs';
import { sampleOf } from '../sample';
import type { Addresses } from './lab/addresses';
import type { Shared } from './table/shared';
import type { Place, Subject } from './table/subject';

/** How a program declares a construct. */
export interface Variant {
  readonly absent?: boolean;
  /** Whether it is below another parent. */
  readonly moved?: boolean;
  /** Whether it has another name in Vault. */
  readonly renamed?: boolean;
  /** Index of the value, by the path of a prop. */
  readonly props: Readonly<Record<string, 0 | 1>>;
}

export interface Edit {
  /** `added`, `moved`, `renamed`, `removed`, or a prop with `set`, `changed` or `removed`. */
  readonly title: string;
  apply(variant: Variant): Variant;
}

export interface Lane {
  /** Part of each of its names, and of no other. */
  readonly id: string;
  readonly title: string;
  readonly subject: Subject;
  readonly edits: readonly Edit[];
  /** Whether the table says which of its edits are refused. */
  readonly isRow: boolean;
}

export const absent: Variant = { absent: true, props: {} };

export const edits = {
  added: { title: 'added', apply: (variant) => ({ ...variant, absent: false }) },
  moved: { title: 'moved', apply: (variant) => ({ ...variant, moved: !variant.moved }) },
  renamed: { title: 'renamed', apply: (variant) => ({ ...variant, renamed: !variant.renamed }) },
  removed: { title: 'removed', apply: (variant) => ({ ...variant, absent: true }) },
} satisfies Record<string, Edit>;

/** Returns the edits that set, change and remove a prop. */
export function editsOf(prop: string): readonly Edit[] {
  return (
    [
      ['set', 0],
      ['changed', 1],
      ['removed', undefined],
    ] as const
  ).map(([verb, index]) => ({
    title: `${prop} ${verb}`,
    apply: ({ props: { [prop]: _, ...others }, ...variant }) => ({
      ...variant,
      props: index === undefined ? others : { ...others, [prop]: index },
    }),
  }));
}

/** Returns one edit that makes several. */
export function together(all: readonly Edit[]): Edit {
  return {
    title: all.map(({ title }) => title).join(' and '),
    apply: (variant) => all.reduce((edited, edit) => edit.apply(edited), variant),
  };
}

/** Returns the rows of a construct: one for its life, and one for each prop. */
export function rowsOf(subject: Subject): readonly Omit<Lane, 'id'>[] {
  const { construct, single } = subject;
  const { added, moved, renamed, removed } = edits;
  const props = Object.keys(subject.props ?? {});
  const row = (title: string, edits: readonly Edit[]) => ({ title, subject, edits, isRow: true });
  if (single) {
    const withProps = (edit: Edit, index: number) => together([edit, ...props.map((prop) => editsOf(prop)[index]!)]);
    return [row(construct, [...[added, moved, moved].map(withProps), removed])];
  }
  return [
    row(construct, [added, moved, renamed, removed]),
    ...props.map((prop) => row(`${construct}.${prop}`, [added, ...editsOf(prop)])),
  ];
}

/** Returns the rows of this run. A sample has the life of every construct, every refusal, and a fifth of the other rows. */
export function sampledRows(subjects: readonly Subject[]): readonly Omit<Lane, 'id'>[] {
  const rows = subjects.flatMap(rowsOf);
  const optional = rows.filter(
    ({ title, subject, edits }) => title !== subject.construct && !edits.some((edit) => mustBeRefused(subject, edit)),
  );
  const chosen = sampleOf('props that change in place', optional, Math.ceil(optional.length / 5), ({ title }) => title);
  return rows.filter((row) => !optional.includes(row) || chosen.includes(row));
}

/** Whether the table expects the synthesis to refuse an edit. */
export function mustBeRefused({ refused = [] }: Subject, { title }: Edit): boolean {
  return refused.some((change) => change === title || title.startsWith(`${change} `));
}

/** Adds the construct of a lane to a stack. */
export function declare(
  stack: Construct,
  { id, subject }: Pick<Lane, 'id' | 'subject'>,
  variant: Variant,
  shared: Shared,
  at: Addresses,
): void {
  if (variant.absent) return;
  const scope = variant.moved ? new Construct(new Construct(stack, `team-${id}`), 'moved') : new Construct(stack, id);
  const place: Place = { scope, name: variant.renamed ? `${id}-new` : id, firstName: id, shared, at };
  const props = Object.entries(variant.props).reduce<unknown>((before, [path, index]) => {
    const value = subject.props![path]![index];
    return withValue(before, path.split('.'), typeof value === 'function' ? value(place) : value);
  }, subject.base(place));
  subject.make(place, props as never);
}

function withValue(within: unknown, path: readonly string[], value: unknown): unknown {
  const [key, ...rest] = path;
  if (key === undefined) return value;
  if (Array.isArray(within)) return within.with(-1, withValue(within.at(-1), path, value));
  const object = (within ?? {}) as Record<string, unknown>;
  return { ...object, [key]: withValue(object[key], rest, value) };
}
