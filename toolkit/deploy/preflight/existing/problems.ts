import { type Finding, ok } from '../../../../checks/compliance/finding';

/** One finding for all problems of a part, with the verdict of the worst. @param otherwise What was found if there is none. */
export function summary(problems: Iterable<Finding>, otherwise: string): Finding {
  const all = [...problems];
  if (all.length === 0) return ok(otherwise);
  return {
    verdict: all.some(({ verdict }) => verdict === 'failure') ? 'failure' : 'warning',
    found: all.map(({ found }) => found).join('; '),
    fix: [...new Set(all.map(({ fix }) => fix))].join('\n'),
  };
}
