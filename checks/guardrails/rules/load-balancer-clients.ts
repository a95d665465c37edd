import type { SynthesizedElement } from '../../../synth/synthesized-stack';
import { blocks, leaves, texts } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';
import { platformReleases } from './platform-charts';

export const loadBalancerClients: Guardrail = {
  id: 'SR-K8S-03',
  title: 'Services of the type LoadBalancer are internal, and name the networks of their clients',
  why: 'By default, a load balancer accepts every address. Network policies see its address instead of the client, so they stop nobody.',
  check: (stack) => [
    ...stack
      .resources('kubernetes_service_v1')
      .filter(
        (service) => blocks(service.config['spec']).some(({ type }) => type === 'LoadBalancer') && !isClosed(service),
      )
      .map((at) => ({
        at,
        fix: "Set the scheme to 'internal', and load_balancer_source_ranges to the networks of the clients.",
      })),
    ...platformReleases(stack).flatMap(({ at, values }) =>
      values
        .filter(({ name, value }) => /type$/i.test(name) && value === 'LoadBalancer')
        .map(({ path }) => ({ at, fix: `Remove ${path} from the Helm values, and use a port-forward.` })),
    ),
  ],
};

function isClosed({ config }: SynthesizedElement): boolean {
  const clients = blocks(config['spec']).flatMap((spec) => texts(spec['load_balancer_source_ranges']));
  const scheme = leaves(config['metadata']).find(({ name }) => name.endsWith('/aws-load-balancer-scheme'));
  return scheme?.value === 'internal' && clients.length > 0 && !clients.some((block) => block.endsWith('/0'));
}
