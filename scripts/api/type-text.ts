/** Whether users give a value, or get it. Of JSON, only the names of the fields are compared. */
export type Role = 'given' | 'returned' | 'json';

export function opposite(role: Role): Role {
  return role === 'given' ? 'returned' : 'given';
}

/**
 * A type that is given may become wider, and one that is returned may become narrower.
 *
 * @param takes Whether a parameter accepts its former type, although the texts differ. @default - none does
 */
export function fits(old: string, now: string, role: Role, takes = (_index: number, _type: string) => false): boolean {
  const [before, after] = [signatureIn(old), signatureIn(now)];
  if (before && after) {
    const kept = before.parameters.every(({ optional, type }, index) => {
      const parameter = after.parameters[index];
      return (
        parameter &&
        (parameter.optional || !optional) &&
        (fits(type, parameter.type, opposite(role)) || takes(index, type))
      );
    });
    const added = after.parameters.slice(before.parameters.length);
    const returns = before.result === 'void' || fits(before.result, after.result, role);
    return kept && returns && added.every(({ optional }) => optional);
  }
  const [narrow, wide] = (role === 'given' ? [old, now] : [now, old]).map((type) => split(type, ' | '));
  return narrow!.every((one) => wide!.some((other) => contains(other, one)));
}

function contains(wide: string, narrow: string): boolean {
  if (wide === narrow || wide === 'unknown' || (wide === 'string' && /^["`]/.test(narrow))) return true;
  const [outer, inner] = [wide, narrow].map((type) => /^(Array|Record|Promise)<(.*)>$/.exec(type));
  return Boolean(outer && inner && outer[1] === inner[1] && fits(inner[2]!, outer[2]!, 'given'));
}

export function signatureIn(type: string) {
  const [list = '', ...result] = split(type.replace(/^new /, ''), ' => ');
  if (result.length === 0) return undefined;
  const parameters = split(list.slice(1, -1), ', ').flatMap((parameter) => {
    const [, name, type = ''] = /^(.+?): (.*)$/.exec(parameter) ?? [];
    return name ? { optional: /^\.\.\.|\?$/.test(name), type } : [];
  });
  return { parameters, result: result.join(' => ') };
}

/** Splits a type at the separators that are outside of all brackets. */
function split(type: string, separator: string): readonly string[] {
  const parts: string[] = [];
  for (const piece of type.split(separator)) {
    const last = (parts.at(-1) ?? '').replace(/"[^"]*"|=>/g, '');
    const isOpen = last.replace(/[^(<[{]/g, '').length > last.replace(/[^)>\]}]/g, '').length;
    parts.push(isOpen ? `${parts.pop()}${separator}${piece}` : piece);
  }
  return parts;
}
