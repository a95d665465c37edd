import type { Environment } from '../environment';
import type { Mistake } from './mistake';

export function* ingressMistakes({ ingress, region }: Environment): Iterable<Mistake> {
  const other = ingress?.certificateArns.findIndex((arn) => arn.split(':')[3] !== region) ?? -1;
  if (other !== -1) {
    yield [
      `ingress.certificateArns.${other}`,
      `'${ingress!.certificateArns[other]}' is not in ${region}. Load balancers need a certificate of their own region.`,
    ];
  }
}
