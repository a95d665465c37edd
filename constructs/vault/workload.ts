import type { Construct } from 'constructs';
import { z } from 'zod';
import { kubernetesName, namespace } from '../formats';
import { checkProps, type PropSchemas } from '../props';
import { authOf } from './auth/existing-auth';
import { KubernetesAuth } from './auth/kubernetes-auth';
import { KubernetesLogin, serviceAccount } from './auth/kubernetes-login';
import { type LoginProps, loginSchemas } from './auth/login';
import type { TokenLifetime } from './auth/token-lifetime';
import { Principal } from './principal';

export interface WorkloadProps extends Omit<LoginProps, 'id'> {
  /** Kubernetes namespace of its pods. */
  readonly namespace: string;
  /** Service account of its pods. It cannot be `default`, or belong to another workload. */
  readonly serviceAccount: string;
  /** Name of the Kubernetes Deployment that runs it, in the same namespace. @default - the name of the service account */
  readonly deployment?: string;
  /**
   * Auth method that gets the role. An {@link ExistingAuth} of the type `kubernetes` works too.
   *
   * @default - the one that all tenants share: `auth/kubernetes`, or `existing.vault.kubernetesAuth`
   */
  readonly auth?: KubernetesAuth;
  /**
   * Name of the Argo CD application that deploys the Kubernetes objects of this workload, from `manifests/`. It is unique in an environment.
   *
   * @default - Terraform applies the objects
   */
  readonly argoApplication?: string;
}

const { id: _, ...login } = loginSchemas;
const schema = z.strictObject({
  ...login,
  namespace,
  serviceAccount,
  deployment: kubernetesName.exactOptional(),
  auth: authOf(KubernetesAuth, 'a KubernetesAuth', 'kubernetes').exactOptional(),
  argoApplication: kubernetesName.exactOptional(),
} satisfies PropSchemas<WorkloadProps>);

/**
 * An application in the cluster. It logs in to Vault with its service account.
 *
 * @example
 * const mailer = new Workload(scope, 'shop-mailer', { namespace: 'shop', serviceAccount: 'mailer' });
 * kv.secret('smtp', { fields: { password: asked } }).deliver(mailer, { as: 'smtp', onChange: 'restart' });
 */
export class Workload extends Principal {
  readonly namespace: string;
  readonly serviceAccount: string;
  readonly deployment: string;
  readonly token: TokenLifetime;
  readonly auth: KubernetesAuth | undefined;
  readonly defaultPolicy: boolean;
  readonly login: KubernetesLogin;
  readonly argoApplication: string | undefined;

  /** @param name Name of the workload in Vault, and of its policy, unique in an environment. */
  constructor(scope: Construct, name: string, props: WorkloadProps) {
    super(scope, name);
    checkProps(this, schema, props);
    const { namespace, serviceAccount, deployment = serviceAccount, argoApplication, ...login } = props;
    this.namespace = namespace;
    this.serviceAccount = serviceAccount;
    this.deployment = deployment;
    this.argoApplication = argoApplication;
    this.auth = props.auth;
    this.defaultPolicy = props.defaultPolicy ?? true;
    this.token = props.token ?? {};
    this.login = new KubernetesLogin(this, { ...login, namespaces: [namespace], serviceAccounts: [serviceAccount] });
  }
}
