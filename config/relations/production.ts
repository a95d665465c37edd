import type { Environment } from '../environment';
import type { Mistake } from './mistake';

/** Needs of production that belong to no section. */
export function* productionMistakes({ disposable, production, stages }: Environment): Iterable<Mistake> {
  if (!production) return;
  if (disposable) yield ['disposable', 'true would leave production unprotected. Remove it.'];
  if (!stages.includes('prod')) yield ['stages', "Production has no stage 'prod'. Add it, or remove production: true."];
}
