import type { Environment } from '../environment';
import type { Mistake } from './mistake';

export function* sealMistakes({ region, seal }: Environment): Iterable<Mistake> {
  const { breakGlassRoleArn, recoveryRegion, replicaOf } = seal;
  if (replicaOf) {
    for (const [field, value] of Object.entries({ breakGlassRoleArn, recoveryRegion })) {
      if (value) yield [`seal.${field}`, `The key belongs to '${replicaOf}'. Set ${field} there, not here.`];
    }
  } else if (recoveryRegion === region) {
    yield [
      'seal.recoveryRegion',
      `${region} is the environment's own region, but the replica has to survive its loss. Use another region.`,
    ];
  }
}
