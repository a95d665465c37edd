import Table from 'cli-table3';
import wrapAnsi from 'wrap-ansi';

/** Returns a count with its noun, for example `1 finding`, `no findings` or `35 stacks`. */
export function counted(count: number, noun: string): string {
  return `${count || 'no'} ${noun}${count === 1 ? '' : 's'}`;
}

/** Returns untrusted text as one line, without control characters and invisible characters, which could change what a terminal shows. */
export function printable(text: string): string {
  return text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\s]+/gu, ' ').trim();
}

const bare = {
  ...{ top: '', 'top-mid': '', 'top-left': '', 'top-right': '' },
  ...{ bottom: '', 'bottom-mid': '', 'bottom-left': '', 'bottom-right': '' },
  ...{ left: '', 'left-mid': '', mid: '', 'mid-mid': '', right: '', 'right-mid': '', middle: '  ' },
};

/** Formats a table without borders. Columns of numbers are aligned to the right. Cells can have colours. */
export function table(head: readonly string[], rows: readonly (readonly (string | number)[])[]): string {
  const colAligns = head.map(
    (_, column) => (typeof rows[0]?.[column] === 'number' ? 'right' : 'left') as 'right' | 'left',
  );
  const result = new Table({
    head: [...head],
    chars: bare,
    colAligns,
    style: { head: [], border: [], 'padding-left': 0, 'padding-right': 0 },
  });
  result.push(...rows.map((row) => [...row]));
  return result
    .toString()
    .split('\n')
    .map((line) => line.trimEnd())
    .join('\n');
}

const WIDTH = 100;

/**
 * Wraps the lines of a text beside a label. A word that is longer than a line is not split.
 *
 * @param indent Of all lines but the first. @default - the width of the label
 */
export function paragraph(label: string, text: string, indent = label.length): readonly string[] {
  const lines = wrapAnsi(text.replace(/[^\S\n]+/g, ' '), WIDTH - indent).split('\n');
  return lines.map((line, index) => (index === 0 ? label : ' '.repeat(indent)) + line);
}
