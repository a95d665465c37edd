import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { objectsScript, saveScript, uploadScript } from '../../../constructs/snapshots/snapshot-scripts';
import { synthesizeAll } from '../../all-stacks';
import { releaseValues } from '../platform/release-values';

/** Names that Falco 0.44.1 has, with its own rules 5.1.0. */
const known = new Set(readFileSync(join(__dirname, 'falco-names.txt'), 'utf8').trim().split('\n').slice(1));
const release = synthesizeAll()
  .stacks.find(({ name }) => name === 'prod-operations')!
  .resources('helm_release')
  .map(({ config }) => config)
  .find((config) => config['name'] === 'falco')!;
const values = releaseValues(release);
const rules = load(values.customRules['strongroom.yaml']) as readonly Readonly<Record<string, string>>[];

test('conditions use only fields and macros that Falco has', () => {
  const names = rules.flatMap(({ condition = '', macro }) => [
    ...(macro ? [macro] : []),
    // Without lists of values, texts and paths.
    ...condition
      .replace(/\bin \([^)]*\)|"[^"]*"|(starts|ends)with \S+|(!=|=) \S+/g, '')
      .split(/[\s()]+/)
      .filter((word) => word && !/^(and|or|not|contains)$/.test(word)),
  ]);
  expect(new Set(names).size).toBeGreaterThan(8);
  expect(names.filter((name) => !known.has(name))).toEqual([]);
});

test('the rules cover the four kinds of watch, and Vault', () => {
  const names = rules.flatMap(({ rule }) => rule ?? []).join('\n');
  for (const kind of [/Shell/, /Setuid/, /Write below/, /Unknown program/, /Vault's files/])
    expect(names).toMatch(kind);
});

test("every program that a script in Vault's namespace starts is known", () => {
  const vault = synthesizeAll()
    .stacks.find(({ name }) => name === 'prod-vault-server')!
    .resources('helm_release')
    .find(({ config }) => config['name'] === 'vault')!;
  const { extraContainers, preStop } = releaseValues(vault.config).server;
  const sidecars = extraContainers.flatMap(({ args }: { args: readonly string[] }) => args);
  const scripts = [saveScript, objectsScript, uploadScript, preStop.at(-1), ...sidecars].join('\n');
  const commands = scripts
    .replace(/'[^'\n]*'/g, '')
    .matchAll(/(?:^|[;|&]|\$\((?!\()|\b(?:do|if|then|while) ) *([a-z][a-z\d]*)(?= )/gm);
  const ofShell = /^(case|cd|do|done|echo|export|for|if|read|save|set|then|umask|while)$/;
  const programs = new Set([...commands].map(([, name = '']) => name).filter((name) => !ofShell.test(name)));
  const { condition = '' } = rules.find(({ rule }) => rule === 'Unknown program in Vault')!;
  expect(programs.size).toBeGreaterThan(15);
  expect([...programs].filter((name) => !condition.split(/[\s(),]+/).includes(name))).toEqual([]);
});

test('rules do not change while Falco runs, and none hides another', () => {
  const { install, follow } = values.falcoctl.artifact;
  expect([install.enabled, follow.enabled]).toEqual([false, false]);
  expect(values.falco.rule_matching).toBe('all');
});
