import { groupBy } from '../../../constructs/vault/acl/group-by';
import { paragraph, printable } from '../../text';
import type { Adoption } from './adoption';

/** Returns the objects that stay outside the tenant, below their reasons. */
export function leftAloneLines({ leftAlone }: Pick<Adoption, 'leftAlone'>): readonly string[] {
  if (leftAlone.size === 0) return [];
  return [
    '\nLeft alone:',
    ...[...groupBy(leftAlone, ([, reason]) => reason)].flatMap(([reason, same]) => [
      ...paragraph('  ', printable(reason)),
      ...paragraph(
        '    ',
        same
          .map(([path]) => printable(path))
          .sort()
          .join(', '),
      ),
    ]),
  ];
}
