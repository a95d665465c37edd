import { TerraformStack } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import { shown } from '../explain';
import { dnsLabel, variableName } from '../formats';
import { type CustomResource, CustomResources, ResourceSet } from '../platform/custom-resources';
import { checkProps, instanceOf, newId, type PropSchemas, refuse } from '../props';
import { vaultOf } from '../surroundings';
import { addDependency, addLateDependency } from '../terraform/construct-dependencies';
import { UserError } from '../user-error';
import { checkArgument } from '../vault/arguments';
import { listOf } from '../vault/formats';
import { Workload } from '../vault/workload';
import { ArgoApplication } from './argo-application';
import { certificateOf } from './cert-manager';
import { providerClassOf } from './csi';
import type { Delivered, Source } from './delivered';
import { externalSecretOf, SecretStore } from './external-secrets';
import { resourcesOf } from './vault-secrets-operator';

export type { Source } from './delivered';

export interface DeliveryProps<Field extends string = string, By extends Deliverer = 'operator' | 'agent' | 'csi'> {
  /** Name of the Kubernetes Secret in the namespace of the workload, and of the folder in the pods of a {@link Deployment}. */
  readonly as: string;
  /** Fields to deliver. @default - all */
  readonly fields?: readonly Field[];
  /** Environment variables of the {@link Deployment}, with their fields: `{ API_KEY: 'api_key' }`. They need `onChange: 'restart'`. @default - none */
  readonly env?: Readonly<Record<string, Field>>;
  /**
   * Way of delivery (docs/guides/delivery.md). The Vault Secrets `operator` copies the values into a Kubernetes Secret. A Vault `agent` in each pod of a
   * {@link Deployment} keeps them in memory. So does the `csi` driver, without a sidecar. A {@link SecretStore} copies KV secrets with the External
   * Secrets Operator. `cert-manager` delivers certificates, and creates their keys itself.
   *
   * @default 'operator'
   */
  readonly by?: By;
  /**
   * What happens when a value changes. `restart` replaces the pods of the Deployment one after the other, and needs the operator. `reloads-itself` is
   * for applications that read mounted files again. Environment variables and `subPath` mounts keep the old value until a restart.
   */
  readonly onChange: 'restart' | 'reloads-itself';
}

/** Who reads Vault for an application. */
export type Deliverer = 'operator' | 'agent' | 'csi' | 'cert-manager' | SecretStore;

/** Values from Vault in the pods of a workload, kept up to date. */
export class Delivery extends Construct implements Delivered {
  /** Name of the Kubernetes Secret, or of the volume in memory. */
  readonly secret: string;
  readonly fields: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly by: Deliverer;
  readonly onChange: DeliveryProps['onChange'];

  constructor(
    readonly workload: Workload,
    readonly source: Source,
    props: DeliveryProps<string, Deliverer>,
  ) {
    checkArgument('Delivery', 'workload', instanceOf(Workload, 'a Workload'), workload);
    super(workload, newId(workload, props?.as, deliveryName, 'as'));
    checkProps(this, schemaFor(source, workload), props);
    if (source.kind === 'creds' && !('period' in workload.token)) {
      throw new UserError(
        `${workload.node.path}: token: Vault deletes database users with the token that created them, here after some hours. ` +
          'Set token to { period: Duration.hours(1) }, which has no maximum.',
      );
    }
    this.secret = props.as;
    this.fields = props.fields ?? source.fields;
    this.env = props.env ?? {};
    this.by = props.by ?? 'operator';
    this.onChange = props.onChange;
    const { by } = this;
    const login = by instanceof SecretStore ? by.login : workload;
    // cert-manager has a login of its own, and Vault would refuse the empty policy of the workload.
    if (!login.defaultPolicy || by === 'cert-manager') {
      login.allowOwnToken();
      if (source.kind === 'creds') login.allow(this, 'sys/leases/renew', 'update');
    }
    this.node.addValidation({ validate: () => this.withoutDeployment() });
    if (by === 'agent') return;
    if (by === 'csi') addResources(workload, providerClassOf(this));
    else if (by instanceof SecretStore) {
      // A store can serve several workloads. It belongs to the one that it logs in as.
      addResources(by.login, ...by.resourcesFor(source, workload));
      addResources(workload, externalSecretOf(this, by));
      this.node.addValidation({ validate: () => by.mistakesOf(this) });
    } else addResources(workload, ...(by === 'operator' ? resourcesOf(this) : certificateOf(this)));
  }

  private withoutDeployment(): string[] {
    if (this.workload.node.tryFindChild('Deployment')) return [];
    const fix = `in pods of a Deployment of this program. Create one for '${this.workload.node.id}'.`;
    if (this.by === 'agent') return [`by: the agent runs ${fix}`];
    return Object.keys(this.env).length > 0 ? [`env: variables are set ${fix}`] : [];
  }
}

/**
 * Adds resources to the application that Argo CD has for a workload, or else to the Helm release that a stack has for its workloads. When one
 * replaces another, Helm creates first, and deletes last.
 */
export function addResources(workload: Workload, ...resources: readonly CustomResource[]): void {
  const stack = TerraformStack.of(workload);
  const { argoApplication } = workload;
  let set = argoApplication ? ArgoApplication.of(workload, argoApplication) : stack.node.tryFindChild(releaseId);
  for (const resource of resources) owners.set(resource, workload);
  if (set instanceof ResourceSet) {
    refuseConflicts(workload, set, resources);
    set.add(...resources);
  } else if (set) {
    throw new UserError(`${set.node.path}: the deliveries of a stack need the ID '${releaseId}'. Use another one.`);
  } else {
    set = new CustomResources(stack, releaseId, {
      name: releaseNameOf(stack),
      namespace: vaultOf(stack).home,
      resources,
    });
  }
  // Otherwise, the first login would fail.
  addDependency(set, workload);
}

/** Makes the deliveries of a stack wait for `construct`. Call it after a delivery that Helm applies. */
export function deliverAfter(construct: Construct): void {
  addLateDependency(TerraformStack.of(construct).node.findChild(releaseId), () => construct);
}

const releaseId = 'deliveries';

/** The ID of the stack, in the form that Helm accepts. */
function releaseNameOf({ node }: TerraformStack): string {
  return node.id
    .toLowerCase()
    .replace(/[^a-z\d-]/g, '-')
    .slice(0, 53)
    .replace(/^-+|-+$/g, '');
}

const owners = new WeakMap<CustomResource, Workload>();

/** @throws UserError that says what the tenant has written twice. Its authors do not know the resources. */
function refuseConflicts(workload: Workload, set: ResourceSet, resources: readonly CustomResource[]): void {
  const earlier = resources.map((resource) => set.conflictWith(resource)).find(Boolean);
  if (!earlier) return;
  const { kind, name, namespace } = earlier;
  const other = owners.get(earlier)!;
  if (other === workload && kind.endsWith('SecretStore')) {
    refuse(workload, [`the store '${name}' reads another engine already. Create a SecretStore for each engine.`]);
  }
  const [what, shared] =
    other !== workload && other.serviceAccount === workload.serviceAccount
      ? ['service account', workload.serviceAccount]
      : [/Deployment|Store|Issuer|Role/.test(kind) ? kind : 'Kubernetes Secret', name];
  refuse(workload, [
    `${other.node.path} has the ${what} '${namespace ?? other.namespace}/${shared}' already. Give each its own.`,
  ]);
}

/** A delivery gives its name to a Secret, a volume and a Role, so the platform's own names are refused. */
const deliveryName = dnsLabel.refine(
  (name) => !/^(tmp|vault|vault-(agent|ca)(-.*)?|argocd|external-secrets-tokens)$/.test(name),
  {
    error: ({ input }) => `${shown(input)} is a name that the platform uses. Choose another one.`,
  },
);

function schemaFor({ fields, kind, certificate }: Source, { argoApplication }: Workload) {
  // The CSI driver would ask for a new certificate at every poll.
  const deliverers = z.enum(['operator', 'agent', certificate ? 'cert-manager' : 'csi']);
  const store = z.union([deliverers, z.instanceof(SecretStore)], {
    error: ({ input }) => `${shown(input)} is not possible here. Use 'operator', 'agent', 'csi' or a SecretStore.`,
  });
  const by = kind === 'kv' ? store : deliverers;
  const whole = 'is not possible for a certificate, which is always delivered as tls.crt and tls.key. Remove it.';
  return z
    .strictObject({
      as: deliveryName,
      fields: (certificate ? z.never(whole) : listOf(z.enum(fields))).exactOptional(),
      env: (certificate ? z.never(whole) : z.record(variableName, z.enum(fields))).exactOptional(),
      by: by.exactOptional(),
      onChange: z.enum(['restart', 'reloads-itself']),
    } satisfies PropSchemas<DeliveryProps<string, Deliverer>>)
    .refine(({ by = 'operator', onChange }) => by === 'operator' || onChange === 'reloads-itself', {
      path: ['onChange'],
      error:
        "'restart' needs the operator. Others change files, and restart nothing. Use 'reloads-itself', or remove by.",
    })
    .refine(({ env, onChange }) => !env || onChange === 'restart', {
      path: ['env'],
      error:
        "Environment variables never change in a running pod. Set onChange to 'restart', or remove env and read the files.",
    })
    .refine(({ env = {}, fields }) => !fields || Object.values(env).every((field) => fields.includes(field)), {
      path: ['env'],
      error: 'has a field that is not delivered. Add it to fields.',
    })
    .refine(({ by }) => by !== 'cert-manager' || certificate!.ttl.toSeconds() >= 3600, {
      path: ['by'],
      error: "cert-manager needs a ttl of at least an hour. Raise the ttl of the PKI role, or use 'operator'.",
    })
    .refine(({ by }) => !argoApplication || by === 'agent' || by instanceof SecretStore, {
      path: ['by'],
      error: `Argo CD deploys '${argoApplication}', and cannot create the objects of this way. Use 'agent' or a SecretStore.`,
    });
}
