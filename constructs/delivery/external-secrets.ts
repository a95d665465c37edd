import { Construct } from 'constructs';
import { z } from 'zod';
import { kubernetesName, list, namespace } from '../formats';
import { type CustomResource, defineKind } from '../platform/custom-resources';
import { clusterSecretStore } from '../platform/kinds/cluster-secret-store';
import { externalSecret } from '../platform/kinds/external-secret';
import { secretStore } from '../platform/kinds/secret-store';
import { instanceOf, newId } from '../props';
import { vaultOf } from '../surroundings';
import { Acl } from '../vault/acl/acl';
import { checkArgument } from '../vault/arguments';
import { Workload } from '../vault/workload';
import { publishedCaName } from '../vault-server/published-ca';
import type { Delivered, Source } from './delivered';
import { apiPath } from './vault-agent';

export const serviceAccount = defineKind('v1', 'ServiceAccount', z.strictObject({}));

/**
 * A store of the External Secrets Operator. It reads Vault with the login of one workload, for all secrets of one engine.
 *
 * @see https://external-secrets.io/latest/provider/hashicorp-vault/
 * @example
 * const stripe = kv.secret('stripe', { fields: { api_key: asked } });
 * stripe.deliver(workload, { as: 'stripe', by: new SecretStore(workload), onChange: 'reloads-itself' });
 */
export class SecretStore extends Construct {
  private readonly kind: 'SecretStore' | 'ClusterSecretStore';

  /**
   * @param login Workload whose login the store uses. Its policy must allow reading the secrets. It needs no pods.
   * @param name Name of the store in Kubernetes. Without it, the store has the name of the service account of `login`.
   * @param namespaces All namespaces that can use the store, which is then a ClusterSecretStore. Without them, only the namespace of `login` can.
   */
  constructor(
    readonly login: Workload,
    readonly name: string = login?.serviceAccount,
    readonly namespaces?: readonly string[],
  ) {
    checkArgument('SecretStore', 'login', instanceOf(Workload, 'a Workload'), login);
    checkArgument(login, 'namespaces', list(namespace, 1).optional(), namespaces);
    // A delivery to the same workload can have the same name.
    const stores = login.node.tryFindChild('Stores') ?? new Construct(login, 'Stores');
    super(stores, newId(stores, name, kubernetesName, 'name'));
    this.kind = namespaces ? 'ClusterSecretStore' : 'SecretStore';
  }

  /** How an ExternalSecret refers to the store. */
  get reference() {
    return { kind: this.kind, name: this.name };
  }

  /** The store, and the service account that it logs in with. That of `receiver` belongs to its pods, as with all other ways. @internal */
  resourcesFor({ mount }: Source, receiver?: Workload): readonly CustomResource[] {
    const { namespaces, name } = this;
    const { namespace, serviceAccount: account, login } = this.login;
    const vault = vaultOf(this);
    const ca = { type: 'ConfigMap', name: publishedCaName, key: 'ca.crt' } as const;
    const provider = {
      vault: {
        server: vault.address,
        ...(vault.namespace && { namespace: vault.namespace }),
        path: mount,
        version: 'v2',
        ...(vault.privateCa && { caProvider: { ...ca, ...(namespaces && { namespace: vault.home }) } }),
        auth: {
          kubernetes: {
            mountPath: login.mount,
            role: login.role,
            serviceAccountRef: { name: account, audiences: [login.audience], ...(namespaces && { namespace }) },
          },
        },
      },
    } as const;
    return [
      ...(receiver === this.login ? [] : [serviceAccount(account, {}).in(namespace)]),
      namespaces
        ? clusterSecretStore(name, { conditions: [{ namespaces }], provider })
        : secretStore(name, { provider }).in(namespace),
    ];
  }

  /** Returns why a delivery cannot work. @internal */
  mistakesOf({ source, workload }: Delivered): string[] {
    const { policyName, grants, namespace } = this.login;
    if (!(this.namespaces ?? [namespace]).includes(workload.namespace)) {
      return [
        `by: the SecretStore '${this.name}' is in the namespace '${namespace}'. Create one in '${workload.namespace}'.`,
      ];
    }
    const rules = grants.map(({ path, capabilities }) => ({ path, capabilities }));
    const path = apiPath(source);
    if (new Acl([{ name: policyName, rules }]).decide({ path, op: 'read' }).allowed) return [];
    return [
      `by: the policy '${policyName}' of the SecretStore '${this.name}' does not allow to read '${path}'. Grant it.`,
    ];
  }
}

type Target = NonNullable<Parameters<typeof externalSecret>[1]['target']> & { readonly name: string };

function copyOf(
  store: SecretStore,
  source: Source,
  target: Target,
  fields: readonly (readonly [key: string, field: string])[],
) {
  return externalSecret(target.name, {
    refreshInterval: '1m',
    secretStoreRef: store.reference,
    target,
    data: fields.map(([secretKey, property]) => ({ secretKey, remoteRef: { key: source.path, property } })),
  });
}

/** Copies a secret into a Kubernetes Secret. */
export function externalSecretOf({ workload, secret, fields, source }: Delivered, store: SecretStore) {
  const target: Target = {
    name: secret,
    creationPolicy: 'Owner',
    deletionPolicy: 'Retain',
    // Otherwise, the Secret gets the annotations of this object. Argo CD finds its own objects by them, and would delete the Secret.
    template: { metadata: {} },
  };
  const keys = fields.map((field) => [field, field] as const);
  return copyOf(store, source, target, keys).in(workload.namespace);
}

/** A Kubernetes Secret that a program of the platform expects. */
export interface PlatformSecret {
  /** Namespace of the Kubernetes Secret. */
  readonly namespace: string;
  /** Name of the Kubernetes Secret. */
  readonly name: string;
  /** Fields in Vault, by key of the Secret. */
  readonly fields: Readonly<Record<string, string>>;
  /** Keys of the Secret that are not secret, with their values. @default - none */
  readonly data?: Readonly<Record<string, string>>;
  /** Labels of the Secret. @default - none */
  readonly labels?: Readonly<Record<string, string>>;
}

/**
 * Returns the Kubernetes objects that copy a secret for a program without a login of its own. To deploy them, call
 * `addResources(workload, ...resources)` from `strongroom/constructs/delivery/delivery`.
 *
 * @param store Store that reads the secret. The namespace must be able to use it.
 * @param source `source` of a {@link KvSecret}.
 * @example
 * const slack = kv.secret('slack', { fields: { url: asked } });
 * slack.grantRead(workload);
 * const store = new SecretStore(workload, 'shop', ['monitoring']);
 * const resources = platformSecret(store, slack.source, { namespace: 'monitoring', name: 'slack', fields: { webhook: 'url' } });
 */
export function platformSecret(
  store: SecretStore,
  source: Source,
  { namespace, name, fields, data = {}, labels = {} }: PlatformSecret,
): readonly CustomResource[] {
  const target: Target = { name, template: { mergePolicy: 'Merge', metadata: { labels }, data } };
  return [...store.resourcesFor(source), copyOf(store, source, target, Object.entries(fields)).in(namespace)];
}
