import type { SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Guardrail } from '../guardrail';

/**
 * Outputs that other stacks can read, by stack, as `<construct path in the stack>.<attribute>`. They are an API between state files: after a
 * rename, consumers fail until the producer is applied. IDs, ARNs, endpoints and CA certificates belong here. Secrets do not, because Terraform
 * does not treat them as sensitive in the consumer.
 */
export const crossStackOutputs: Readonly<Record<string, readonly string[]>> = {
  network: ['network/Resource.id', 'network/intra/<zone>.id', 'network/private/<zone>.id'],
  seal: ['replica.arn', 'unseal-key/Resource.arn'],
  snapshots: [
    'audit-logs/Key/Resource.arn',
    'backups/Bucket/Key/Resource.arn',
    'store/Bucket/Key/Resource.arn',
    'store/Bucket/Resource.arn',
  ],
  cluster: ['cluster/Oidc.arn', 'cluster/Resource.identity[0].oidc[0].issuer', 'volume-key/Resource.arn'],
};

/** Public output for operators, who have the request signed by an external CA. */
const signingRequest = /^\$\{vault_pki_secret_backend_intermediate_cert_request\.[\w-]+\.csr\}$/;

export const pinnedCrossStackOutputs: Guardrail = {
  id: 'SR-TF-07',
  title: 'Stacks have only the outputs on the list of cross-stack outputs',
  why: 'CDKTF creates an output for every reference to another stack, also for an accidental one. A secret would be readable there in clear text.',
  check: (stack) =>
    stack.outputs
      .filter(({ config }) => !signingRequest.test(String(config['value'])))
      .map((at) => ({ at, name: outputName(stack, at) }))
      .filter(({ name }) => !crossStackOutputs[stack.part]?.includes(name))
      .map(({ at, name }) => ({
        at,
        fix: `Remove the reference to '${name}'. If it is not a secret, you can waive this finding in strongroom.config.ts.`,
      })),
};

/** Name of an output on the list. `<zone>` replaces the name of an availability zone, so that the list applies to every region. */
export function outputName(stack: SynthesizedStack, { config: { value } }: SynthesizedElement): string {
  const [, address, attribute] = /^\$\{((?:data\.)?\w+\.[\w-]+)\.([^{}()]+)\}$/.exec(String(value)) ?? [];
  const producer = [...stack.allResources(), ...stack.allData()].find((element) => element.address === address);
  if (!producer) return String(value);
  const path = producer.path.slice(stack.name.length + 1);
  return `${path}.${attribute}`.replace(/[a-z]{2}(-[a-z]+)+-\d[a-z]\b/, '<zone>');
}
