import type { Acl, MergedRule } from './acl';
import { mountOf } from './endpoints';
import { type FindingOf, placeOfMerged } from './finding';
import { adviceToGrant } from './internal/advice';
import { operationsIn } from './operations';
import { meet } from './overlap';
import { patternOf } from './pattern';
import { denies } from './rule';

export type KvLint = 'list-on-data' | 'kv-without-data';

/** First segments of the paths of KV version 2. `detailed-metadata` is OpenBao's. */
const SECTIONS = ['config', 'data', 'delete', 'destroy', 'metadata', 'subkeys', 'undelete', 'detailed-metadata'];

/** Finds rules that are written for KV version 1 on a mount of version 2, unless another rule does what they mean. */
export function lintKv(acl: Acl, known: readonly string[] = []): readonly FindingOf<KvLint>[] {
  const mounts = acl.rules.map(({ pattern }) => mountOf(pattern.path));
  const version2 = new Set(mounts.flatMap((mount) => (mount?.type === 'kv' && mount.path !== '+' ? mount.path : [])));
  for (const path of known) version2.add(path);
  const depths = [...new Set([...version2].map((path) => path.split('/').length))];
  return acl.rules.flatMap((rule, index) => {
    const mount = mounts[index];
    if (mount?.type === 'kv') return mount.below.startsWith('data/') ? listOnData(acl, rule, mount.path) : [];
    const path = depths
      .map((depth) => rule.pattern.segments.slice(0, depth).join('/'))
      .find((one) => version2.has(one));
    return path === undefined ? [] : withoutData(acl, rule, path, known.includes(path));
  });
}

function listOnData(acl: Acl, rule: MergedRule, mount: string): readonly FindingOf<KvLint>[] {
  if (!operationsIn(rule.rule).includes('list')) return [];
  const meant = `${mount}/metadata${rule.pattern.path.slice(`${mount}/data`.length)}`;
  const example = exampleOf(meant);
  const path = example.endsWith('/') ? example : `${example}/`;
  // The author can list the path, or the folder that has it.
  const folders = [path, path.slice(0, path.lastIndexOf('/', path.length - 2) + 1)];
  const listed = folders.map((folder) => acl.decide({ path: folder, op: 'list' }));
  if (listed.some(({ by }) => by && (denies(by.rule) || operationsIn(by.rule).includes('list')))) return [];
  const advice = adviceToGrant(`Grant it on '${meant}', or delete it.`, rule);
  const message = `KV version 2 lists at metadata/, so list allows nothing here. ${advice}`;
  return [{ ...placeOfMerged(rule), lint: 'list-on-data', message, witness: { path, op: 'list' } }];
}

function withoutData(acl: Acl, rule: MergedRule, mount: string, isKnown: boolean): readonly FindingOf<KvLint>[] {
  const below = rule.pattern.path.slice(mount.length + 1);
  const [first = ''] = below.split('/');
  const isSection = (name: string) =>
    below === first && first.endsWith('*') ? name.startsWith(first.slice(0, -1)) : name === first;
  if (first === '' || first === '+' || first.includes('{{') || SECTIONS.some(isSection)) return [];
  const meantFor = (op: string) => `${mount}/${op === 'list' ? 'metadata' : 'data'}/${below}`;
  const deny = denies(rule.rule);
  const lacking = (deny ? (['read'] as const) : operationsIn(rule.rule))
    .map((op) => ({ op, path: exampleOf(meantFor(op)) }))
    .filter((request) => acl.decide(request).allowed === deny);
  // A policy for both versions has the same rule with data/. A list that it lacks is reported there.
  const witness =
    lacking.find(({ op }) => op !== 'list') ?? (operationsIn(rule.rule).length === 1 ? lacking[0] : undefined);
  if (!witness) return [];
  const advice = adviceToGrant(`Write '${meantFor(witness.op)}'.`, rule);
  const message =
    `${isKnown ? 'The engine' : 'Other rules show that'} '${mount}' is KV version 2, which has no such path, so the rule ` +
    `${deny ? 'denies' : 'allows'} nothing. ${advice}`;
  return [{ ...placeOfMerged(rule), lint: 'kv-without-data', message, witness }];
}

function exampleOf(path: string): string {
  const pattern = patternOf(path);
  return meet(pattern, pattern)!;
}
