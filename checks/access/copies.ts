import { load } from 'js-yaml';
import { z } from 'zod';
import { argoApplications, customResources } from '../../synth/custom-resources';
import type { SynthesizedStack } from '../../synth/synthesized-stack';

/** Values from Vault in the cluster. */
export interface Copy {
  readonly namespace: string;
  /** Name of the Kubernetes Secret, or of the volume in memory. */
  readonly secret: string;
  /** API path of the values. */
  readonly path: string;
  readonly fields: readonly string[];
  readonly by: 'Vault Secrets Operator' | 'External Secrets Operator' | 'cert-manager' | 'CSI driver' | 'Vault Agent';
}

/** Where each kind of resource reads in a mount. */
const folders = { VaultStaticSecret: 'data/', VaultDynamicSecret: '', VaultPKISecret: 'issue/' } as const;

const resource = z.object({
  kind: z.enum(Object.keys(folders) as (keyof typeof folders)[]),
  metadata: z.object({ namespace: z.string() }),
  spec: z.object({
    mount: z.string(),
    path: z.string().optional(),
    role: z.string().optional(),
    destination: z.object({ name: z.string(), transformation: z.object({ includes: z.array(z.string()) }) }),
  }),
});

/** All deliveries, by namespace and name. */
export function copiesOf(stacks: readonly SynthesizedStack[]): readonly Copy[] {
  const inGit = argoApplications(stacks).flatMap(({ resources }) => resources);
  const objects = [
    ...inGit,
    ...customResources(stacks, /vaultAuthRef|serviceAccountRef|secretStoreRef|secretPath|vault-agent/),
  ];
  return [vaultSecrets, externalSecrets, certificates, mounted, byAgents]
    .flatMap((find) => find(objects))
    .sort((a, b) => (`${a.namespace}/${a.secret}` < `${b.namespace}/${b.secret}` ? -1 : 1));
}

const store = z.object({
  kind: z.enum(['SecretStore', 'ClusterSecretStore']),
  metadata: z.object({ name: z.string(), namespace: z.string().optional() }),
  spec: z.object({ provider: z.object({ vault: z.object({ path: z.string() }) }) }),
});
const externalSecret = z.object({
  kind: z.literal('ExternalSecret'),
  metadata: z.object({ namespace: z.string() }),
  spec: z.object({
    secretStoreRef: z.object({ kind: z.string(), name: z.string() }),
    target: z.object({ name: z.string() }),
    data: z.array(z.object({ remoteRef: z.object({ key: z.string(), property: z.string() }) })).min(1),
  }),
});

/** Copies of the External Secrets Operator. */
function externalSecrets(objects: readonly object[]): readonly Copy[] {
  const mounts = new Map(
    matching(objects, store).map(({ kind, metadata, spec }) => [keyOf(kind, metadata), spec.provider.vault.path]),
  );
  return matching(objects, externalSecret).map((data) => {
    const { secretStoreRef, target, data: fields } = data.spec;
    const { namespace } = data.metadata;
    return {
      namespace,
      secret: target.name,
      path: `${mounts.get(keyOf(secretStoreRef.kind, { ...secretStoreRef, namespace }))}/data/${fields[0]!.remoteRef.key}`,
      fields: fields.map(({ remoteRef }) => remoteRef.property),
      by: 'External Secrets Operator',
    };
  });
}

/** A store of the cluster has no namespace. */
function keyOf(kind: string, { name, namespace }: { readonly name: string; readonly namespace?: string | undefined }) {
  return kind === 'SecretStore' ? `${namespace}/${name}` : name;
}

/** Copies of the Vault Secrets Operator. */
function vaultSecrets(objects: readonly object[]): readonly Copy[] {
  return matching(objects, resource).map((data) => {
    const { mount, role, path = role, destination } = data.spec;
    return {
      namespace: data.metadata.namespace,
      secret: destination.name,
      path: `${mount}/${folders[data.kind]}${path}`,
      fields: destination.transformation.includes.map((pattern) => pattern.replace(/[\^$\\]/g, '')),
      by: 'Vault Secrets Operator',
    };
  });
}

const metadata = z.object({ name: z.string(), namespace: z.string() });
const ofKind = <Spec extends z.ZodRawShape>(kind: string, spec: Spec) =>
  z.object({ kind: z.literal(kind), metadata, spec: z.object(spec) });
const issuer = ofKind('Issuer', { vault: z.object({ path: z.string() }) });
const providerClass = ofKind('SecretProviderClass', { parameters: z.object({ objects: z.string() }) });
const withAgent = ofKind('Deployment', {
  template: z.object({ metadata: z.object({ annotations: z.object({ 'vault-agent': z.string() }) }) }),
});

function certificates(objects: readonly object[]): readonly Copy[] {
  return matching(objects, issuer).map(({ metadata: { name, namespace }, spec }) => ({
    namespace,
    secret: name,
    path: spec.vault.path,
    fields: ['tls.crt', 'tls.key'],
    by: 'cert-manager',
  }));
}

function mounted(objects: readonly object[]): readonly Copy[] {
  return matching(objects, providerClass).map(({ metadata: { name, namespace }, spec }) => {
    const files = load(spec.parameters.objects) as readonly Record<'secretPath' | 'secretKey', string>[];
    return {
      namespace,
      secret: name,
      path: files[0]!.secretPath,
      fields: files.map(({ secretKey }) => secretKey),
      by: 'CSI driver',
    };
  });
}

function byAgents(objects: readonly object[]): readonly Copy[] {
  return matching(objects, withAgent).flatMap(({ metadata: { namespace }, spec }) => {
    const copies = new Map<string, Copy>();
    for (const { destination, contents } of JSON.parse(spec.template.metadata.annotations['vault-agent']).template) {
      const [, secret, field = ''] = /^\/run\/secrets\/(.+)\/(.+)$/.exec(destination) ?? [];
      if (!secret) continue;
      const fields = [...(copies.get(secret)?.fields ?? []), field];
      copies.set(secret, { namespace, secret, path: contents.split('"')[1], fields, by: 'Vault Agent' });
    }
    return [...copies.values()];
  });
}

function matching<Found>(objects: readonly object[], schema: z.ZodType<Found>): readonly Found[] {
  return objects.flatMap((one) => schema.safeParse(one).data ?? []);
}
