import type { Entry } from './entry';
import { fits, opposite, type Role, signatureIn } from './type-text';

/** Lists the changes that can break a program which works with a release. Additions, and wider parameters, are not among them. */
export function breaks(released: readonly Entry[], current: readonly Entry[]): readonly string[] {
  const given = givenTypes(released);
  const exports = current.flatMap(({ children }) => children);
  const roleOf = ({ name }: Entry, outer: Role): Role => {
    if (name.startsWith('JSON of ')) return 'json';
    if (name.startsWith('parameter ')) return opposite(outer);
    return name.startsWith('command ') || (name.startsWith('type ') && given.has(name.slice(5))) ? 'given' : outer;
  };
  function* compare(before: readonly Entry[], now: readonly Entry[], place: string, outer: Role): Iterable<string> {
    for (const old of before) {
      const role = roleOf(old, outer);
      const candidates = now.filter(({ name }) => name === old.name);
      // Overloads have the same name. One of them has to fit.
      const found = candidates.map((entry) => [
        ...differences(old, entry, role, exports).map((difference) => `${place}${old.name}: ${difference}`),
        ...compare(old.children, entry.children, `${place}${old.name} > `, role),
      ]);
      yield* found.sort((a, b) => a.length - b.length)[0] ?? [`${place}${old.name}: removed`];
    }
    for (const { name, optional } of outer === 'given' ? now : []) {
      const isProp = !/^(parameter \d+|result|default .*)$/.test(name);
      if (isProp && !optional && !before.some((old) => old.name === name)) yield `${place}${name}: new, and required`;
    }
  }
  return [...compare(released, current, '', 'returned')];
}

function differences(old: Entry, now: Entry, role: Role, exports: readonly Entry[]): readonly string[] {
  if (role === 'json') return [];
  // A parameter can ask for some members of a class or an interface, instead of naming it.
  const takes = (index: number, type: string) => {
    const wanted = now.children.find(({ name }) => name === `parameter ${index + 1}`);
    const [, list = '', named] = /^(Array<)?(\w+)(<.*>)?$/.exec(type.replace(/^(Array<.*)>$/, '$1')) ?? [];
    const has = exports.filter(({ name }) => name === `class ${named}` || name === `type ${named}`);
    const isObject = signatureIn(now.type!)?.parameters[index]?.type === (list ? 'Array<object>' : 'object');
    return isObject && wanted !== undefined && has.some((one) => hasMembers(one, wanted));
  };
  return [
    ...(role === 'given' && old.optional && !now.optional ? ['required now'] : []),
    ...(role === 'returned' && !old.optional && now.optional ? ['optional now'] : []),
    ...(fits(old.type ?? '', now.type ?? '', role, takes) ? [] : [`was ${old.type}, and is ${now.type}`]),
  ];
}

function hasMembers({ children }: Entry, wanted: Entry): boolean {
  return wanted.children.every(
    ({ name, optional }) => optional || children.some((member) => member.name === name && !member.optional),
  );
}

/** Names of the types that users write: props and inputs, parameters, and all types within those. */
function givenTypes(released: readonly Entry[]): ReadonlySet<string> {
  const all = (entries: readonly Entry[]): readonly Entry[] => entries.flatMap((one) => [one, ...all(one.children)]);
  const words = (entries: readonly Partial<Entry>[]) => entries.flatMap(({ type }) => type?.match(/\w+/g) ?? []);
  const exports = released.flatMap(({ children }) => children);
  const parameters = all(exports.filter(({ name }) => !name.startsWith('type '))).flatMap((entry) => [
    ...(signatureIn(entry.type ?? '')?.parameters ?? []),
    ...(entry.name.startsWith('parameter ') ? all(entry.children) : []),
  ]);
  const inputs = exports.flatMap(({ name }) => /^type (\w+(?:Props|Input|Config))$/.exec(name)?.[1] ?? []);
  const given = new Set([...inputs, ...words(parameters)]);
  for (const type of given) {
    for (const word of words(all(exports.filter(({ name }) => name === `type ${type}`)))) given.add(word);
  }
  return given;
}
