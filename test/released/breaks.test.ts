import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command } from 'commander';
import { breaks } from '../../scripts/api/breaks';
import { commandEntries } from '../../scripts/api/commands';
import { parseEntries, printEntries } from '../../scripts/api/entry';
import { Surface } from '../../scripts/api/surface';

const key = `
  interface Limits { readonly days: number }
  export interface KeyProps { readonly name: string; readonly kind?: 'rsa' | 'ec'; readonly limits?: Limits }
  export interface Facts { readonly id: string }
  export function show(key: Key): void {}
  export class Key {
    private hidden = 1;
    constructor(props: KeyProps) {}
    facts(fresh: boolean): Facts { return { id: '' }; }
  }`;

function importsOf(files: Readonly<Record<string, string>>) {
  const root = mkdtempSync(join(tmpdir(), 'api-'));
  mkdirSync(join(root, 'constructs'));
  writeFileSync(join(root, 'tsconfig.json'), '{ "compilerOptions": { "strict": true, "lib": ["ES5"], "types": [] } }');
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, `constructs/${name}.ts`), text);
  for (const entry of ['index.ts', 'testing.ts']) writeFileSync(join(root, entry), 'export {};');
  return parseEntries(printEntries(new Surface(root).importEntries()));
}

const released = importsOf({ key });

test.each([
  ['export interface Facts', 'interface Facts', 'type Facts: removed'],
  ['readonly name:', 'readonly title:', 'type KeyProps > name: removed'],
  ['kind?:', 'kind:', 'type KeyProps > kind: required now'],
  ['readonly name:', 'readonly size: number; readonly name:', 'type KeyProps > size: new, and required'],
  ['days: number', 'days: number; hours: number', 'type KeyProps > limits > hours: new, and required'],
  ["'rsa' | 'ec'", "'rsa'", 'type KeyProps > kind: was "ec" | "rsa", and is "rsa"'],
  ['id: string', 'id?: string', 'type Facts > id: optional now'],
  ['facts(', 'private facts(', 'class Key > facts: removed'],
  ['fresh: boolean', 'fresh: boolean, at: number', 'class Key > facts: was (fresh: boolean) => Facts, and is'],
  ['key: Key', 'key: { size: number }', 'value show: was (key: Key) => void, and is (key: object) => void'],
  ['): Facts', '): Facts | undefined', 'class Key > facts: was (fresh: boolean) => Facts, and is'],
])('changing %j to %j is a break', (from, to, message) => {
  expect(breaks(released, importsOf({ key: key.replace(from, to) }))).toContainEqual(expect.stringContaining(message));
});

test.each([
  ['readonly name:', 'readonly size?: number; readonly name:'],
  ['readonly name:', 'readonly name?:'],
  ["'rsa' | 'ec'", "'ec' | 'ed25519' | 'rsa'"],
  ['id: string', 'id: string; readonly age: number'],
  ['fresh: boolean', 'renamed?: boolean, at?: number'],
  ['key: Key', "key: Pick<Key, 'facts'>"],
  ['private hidden', 'private other'],
])('changing %j to %j is not a break', (from, to) => {
  expect(breaks(released, importsOf({ key: key.replace(from, to) }))).toEqual([]);
});

test('a file can be moved only if its old path exports the same names', () => {
  expect(breaks(released, importsOf({ moved: key }))).toEqual(['import strongroom/constructs/key: removed']);
  expect(importsOf({ key: "export * from './moved';", moved: key })[0]).toEqual(released[0]);
});

test('a command keeps its arguments, options and defaults, and gets no required ones', () => {
  const before = new Command('roll').argument('[name]').option('--limit <s>', '', '180').option('--json');
  const now = new Command('roll').argument('<name>').option('--limit <s>', '', '60').requiredOption('--why <text>');
  expect(breaks(commandEntries(before), commandEntries(now))).toEqual([
    'command roll > argument 1: required now',
    'command roll > --json: removed',
    'command roll > --limit > default "180": removed',
    'command roll > --why: new, and required',
  ]);
});
