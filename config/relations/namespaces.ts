import { listed, shown } from '../../constructs/explain';
import type { Environment } from '../environment';
import { loadBalancer } from '../schema/namespaces';
import type { Mistake } from './mistake';

export function* namespaceMistakes({ namespaces }: Environment): Iterable<Mistake> {
  const known = [...Object.keys(namespaces), 'vault', loadBalancer];
  for (const [name, { callers }] of Object.entries(namespaces)) {
    for (const [port, names] of Object.entries(callers)) {
      const unknown = names.findIndex((caller) => !known.includes(caller));
      if (unknown === -1) continue;
      yield [
        `namespaces.${name}.callers.${port}.${unknown}`,
        `${shown(names[unknown])} is not a namespace of this environment. Use ${listed(known)}.`,
      ];
    }
  }
}
