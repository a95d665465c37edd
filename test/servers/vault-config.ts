import { load } from 'js-yaml';
import type { SynthesizedStack } from '../../synth/synthesized-stack';

/** The parts of the Helm release of Vault that its nodes need. */
export interface VaultRelease {
  /** Server configuration in HCL. */
  readonly config: string;
  readonly nodes: number;
  readonly image: string;
  /** Names in the certificate of the listener. */
  readonly certificate: readonly string[];
}

/** A Vault process in place of a pod. */
export interface Place {
  /** Name of the pod, which is also its Raft node ID. */
  readonly name: string;
  readonly apiPort: number;
  readonly clusterPort: number;
  readonly dataFolder: string;
  readonly tlsFolder: string;
}

interface Values {
  readonly server?: {
    readonly image: { readonly repository: string; readonly tag: string };
    readonly ha: { readonly replicas: number; readonly raft: { readonly config: string } };
  };
  readonly resources?: readonly { readonly spec: Partial<Record<'dnsNames' | 'ipAddresses', readonly string[]>> }[];
}

/** Reads the release from the synthesized stack. @param keyArn ARN of the unseal key, which only Terraform knows. */
export function readVault(stack: SynthesizedStack, keyArn: string): VaultRelease {
  const values = stack
    .resources('helm_release')
    .flatMap(({ config, written = config }) => written['values'] as readonly string[]);
  const releases = values.map((text) => load(interpolate(text, () => keyArn)) as Values);
  const { image, ha } = releases.find(({ server }) => server)!.server!;
  const certificates = releases.flatMap(({ resources = [] }) => resources);
  const listener = certificates.find(({ spec }) => spec.dnsNames?.includes('localhost'));
  const { dnsNames = [], ipAddresses = [] } = listener!.spec;
  return {
    config: ha.raft.config,
    nodes: ha.replicas,
    image: `${image.repository}:${image.tag}`,
    certificate: [...dnsNames, ...ipAddresses],
  };
}

/**
 * The configuration of a node, with the ports and folders of its place.
 *
 * @throws Error if it still contains something that only a pod has.
 */
export function localConfig({ config }: VaultRelease, place: Place, all: readonly Place[]): string {
  const portOf = ({ apiPort, clusterPort }: Place, port: string) => (port === '8200' ? apiPort : clusterPort);
  const local = config
    .replace('service_registration "kubernetes" {\n}\n', '')
    // There is no load balancer.
    .replace(/listener "tcp" \{\n {2}address = "\[::\]:8210"[\s\S]*?\n\}\n/, '')
    .replace(/\[::\]:(8200|8201)/g, (_, port: string) => `127.0.0.1:${portOf(place, port)}`)
    .replace(/([a-z0-9-]+)\.[a-z0-9.-]*internal[a-z0-9.-]*:(8200|8201)/g, (pod, name: string, port: string) => {
      const peer = all.find((one) => one.name === name);
      return peer ? `127.0.0.1:${portOf(peer, port)}` : pod;
    })
    .replaceAll('"/vault/data', `"${place.dataFolder}`)
    .replaceAll('"/vault/tls', `"${place.tlsFolder}`);
  const left = /\[::\]\S*|"(https?:\/\/)?[^"/]*internal[^"]*|"\/vault[^"]*|service_registration/.exec(local)?.[0];
  if (left) throw new Error(`The configuration of ${place.name} still has ${left}, which only a pod has.`);
  return local;
}

export interface AuditDevice {
  readonly path: string;
  readonly type: string;
  readonly options: { readonly file_path: string };
}

/** The audit devices of a stack. Their files are in the folder of each node. */
export function auditDevices(stack: SynthesizedStack): readonly AuditDevice[] {
  return stack.resources('vault_audit').map(({ config }) => {
    const { path, type, options } = config as unknown as AuditDevice;
    return { path, type, options: { ...options, file_path: options.file_path.replace('/vault/', '') } };
  });
}

/** Resolves references as Terraform does, and removes its escapes. */
export function interpolate(text: string, resolve: (reference: string) => string): string {
  return text.replace(/(?<![$])\$\{([^}]+)\}|\$\$\{|%%\{/g, (found, reference?: string) =>
    reference ? resolve(reference) : found.slice(1),
  );
}
