import {
  EVENT_ID,
  type Event,
  getScalarValue,
  parseEvents,
  SCALAR_STYLE,
  type ScalarEvent,
  YAMLException,
} from 'js-yaml';
import { UserError } from '../../constructs/user-error';

/** A name with a text, or with more entries. */
export interface Entry {
  readonly key: string;
  readonly line: number;
  readonly value: string | readonly Entry[];
}

export interface EntryOptions {
  /** Accepts only JSON, whose values must be strings. */
  readonly json?: boolean;
  /** Refuses values that YAML would change unnoticed: by a comment, by joining their lines, or by reading them as null. */
  readonly exact?: boolean;
}

const maxDepth = 20;

/** Returns an error at a line of an input. */
export function mistakeAt(source: string, line: number, mistake: string): UserError {
  return new UserError(`${source}, line ${line}: ${mistake}`);
}

/** Returns a key for a message. A key that looks like a misplaced secret is not shown. */
export function shownKey(key: string): string {
  return /^[\p{L}\d_./ -]{1,200}$/u.test(key) && !/[a-z\d]{24}/i.test(key) ? `'${key}'` : 'this name';
}

/** @throws UserError if two entries have the same key. */
export function refuseRepeated(source: string, entries: readonly Entry[]): void {
  const lines = new Map<string, number>();
  for (const { key, line } of entries) {
    const first = lines.get(key);
    if (first) throw mistakeAt(source, line, `${shownKey(key)} is already in line ${first}. Keep one of them.`);
    lines.set(key, line);
  }
}

/**
 * Reads a mapping in YAML or JSON. Every value is the text as it is written, so that `007` keeps its zeros.
 *
 * @param source Name of the input, for messages.
 * @throws UserError with the line of the mistake. The message contains no values.
 */
export function readEntries(source: string, text: string, { json, exact }: EntryOptions = {}): readonly Entry[] {
  const isValid = !json || isJson(source, text);
  const events = eventsOf(source, text, json ? 'JSON' : 'YAML');
  let [next, offset, line] = [1, 0, 1];

  /** Returns the next event, and moves `line` to it. */
  const take = (): Event | undefined => {
    const event = events[next++];
    const start = event && ('valueStart' in event ? event.valueStart : 'start' in event ? event.start : 0);
    for (; offset < (start ?? 0); offset++) if (text[offset] === '\n') line++;
    return event;
  };

  const mapping = (names: string): readonly Entry[] => {
    const entries: Entry[] = [];
    for (let name = take(); name?.type !== EVENT_ID.POP; name = take()) {
      if (name?.type !== EVENT_ID.SCALAR || (json && name.style !== SCALAR_STYLE.DOUBLE_QUOTED)) {
        throw mistakeAt(source, line, 'a name is missing, or needs double quotes.');
      }
      const [key, at] = [getScalarValue(text, name), line];
      const refuse = (reason: string) => mistakeAt(source, at, `the value of ${shownKey(key)}${names} ${reason}`);
      const event = take();
      if (event?.type === EVENT_ID.SEQUENCE) throw refuse('is a list. Write one text.');
      if (event?.type === EVENT_ID.MAPPING) {
        entries.push({ key, line: at, value: mapping(` in ${shownKey(key)}`) });
        continue;
      }
      if (event?.type !== EVENT_ID.SCALAR || event.anchorStart >= 0 || hasTag(text, event)) {
        throw refuse('begins with *, & or !, which have a meaning in YAML. Write the value itself, in quotes.');
      }
      if (json && event.style !== SCALAR_STYLE.DOUBLE_QUOTED) throw refuse('is not a string. Put it in double quotes.');
      const change = exact && !json && changeOf(text, event);
      if (change) throw refuse(change);
      entries.push({ key, line: at, value: getScalarValue(text, event) });
    }
    refuseRepeated(source, entries);
    return entries;
  };

  if (events.length === 0) throw new UserError(`${source} is empty.`);
  if (take()?.type !== EVENT_ID.MAPPING) throw mistakeAt(source, line, 'this is not a mapping of names to values.');
  const entries = mapping('');
  if (events.slice(next).some((event) => 'start' in event || ('valueStart' in event && event.valueStart >= 0))) {
    throw new UserError(`${source} has several documents. Join them into one, without ---.`);
  }
  if (!isValid) throw new UserError(`${source} is not valid JSON.`);
  return entries;
}

function hasTag(text: string, { tagStart, tagEnd }: ScalarEvent): boolean {
  return tagStart >= 0 && text.slice(tagStart, tagEnd) !== '!!str';
}

/** How YAML would change a value that someone has pasted. */
function changeOf(text: string, { style, valueStart, valueEnd }: ScalarEvent): string | undefined {
  if (style === SCALAR_STYLE.LITERAL_BLOCK || valueStart < 0) return undefined;
  const written = text.slice(valueStart, valueEnd);
  if (written.trim().includes('\n')) return 'has several lines, which YAML would join. Write | after the colon.';
  if (style !== SCALAR_STYLE.PLAIN) return undefined;
  if (/^(null|~)$/i.test(written)) return 'means "no value" in YAML. Put it in quotes if it is the value.';
  const comment = /[ \t]+#/y;
  comment.lastIndex = valueEnd;
  return comment.test(text) ? 'is followed by #, which starts a comment. Put the value in quotes.' : undefined;
}

/** The messages of the parsers quote the input, so only their positions are used. */
function eventsOf(source: string, text: string, format: string): readonly Event[] {
  try {
    return parseEvents(text, { maxDepth });
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    const mistake = error.reason.includes('maxDepth')
      ? `this is nested deeper than ${maxDepth} levels, the limit.`
      : `this is not valid ${format}. Check quotes, ${format === 'JSON' ? 'and remove comments and other text' : 'indentation, tabs and non-breaking spaces'}.`;
    throw mistakeAt(source, (error.mark?.line ?? 0) + 1, mistake);
  }
}

/** @returns false for a mistake whose position Node.js does not report @throws UserError for other mistakes. */
function isJson(source: string, text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch (error) {
    const [, position] = /JSON at position (\d+)( \(line.*\))?$/.exec((error as Error).message) ?? [];
    if (!position) return false;
    const { length: line } = text.slice(0, Number(position)).split('\n');
    throw mistakeAt(source, line, 'this is not valid JSON. Check quotes and commas, and write a line break as \\n.');
  }
}
