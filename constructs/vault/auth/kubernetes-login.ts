import { KubernetesAuthBackendRole } from '@cdktf/provider-vault/lib/kubernetes-auth-backend-role';
import { z } from 'zod';
import { kubernetesName, namespace } from '../../formats';
import type { PropSchemas } from '../../props';
import { vaultOf } from '../../surroundings';
import { addLateDependency } from '../../terraform/construct-dependencies';
import { audience, listOf } from '../formats';
import type { Principal } from '../principal';
import { authOf } from './existing-auth';
import { KubernetesAuth, sharedAuthOf } from './kubernetes-auth';
import { Login, type LoginProps, loginSchemas } from './login';

export interface KubernetesLoginProps extends LoginProps {
  /**
   * Auth method that gets the role. An {@link ExistingAuth} of the type `kubernetes` works too.
   *
   * @default - the one that all tenants share: `auth/kubernetes`, or `existing.vault.kubernetesAuth`
   */
  readonly auth?: KubernetesAuth;
  /** Namespaces of the service accounts. */
  readonly namespaces: readonly string[];
  /** Names of the service accounts, except `default`. Each can log in from each of the namespaces. */
  readonly serviceAccounts: readonly string[];
  /** Audience of the pod's token. @default 'vault' */
  readonly audience?: string;
}

export const serviceAccount = kubernetesName.refine(
  (name) => name !== 'default',
  "'default' is the account of every pod without its own. Create an account for the workload.",
);

const schema = z.strictObject({
  ...loginSchemas,
  auth: authOf(KubernetesAuth, 'a KubernetesAuth', 'kubernetes').exactOptional(),
  namespaces: listOf(namespace),
  serviceAccounts: listOf(serviceAccount),
  audience: audience.exactOptional(),
} satisfies PropSchemas<KubernetesLoginProps>);

/**
 * Lets Kubernetes service accounts log in as `principal`. For a single account, use a {@link Workload} instead. Vault identifies an account by its
 * UID. If an account is deleted and created again with the same name, it is a new identity.
 *
 * @see https://developer.hashicorp.com/vault/api-docs/auth/kubernetes#create-update-role
 * @example
 * new KubernetesLogin(principal, { namespaces: ['shop'], serviceAccounts: ['daily-report', 'monthly-report'] });
 */
export class KubernetesLogin extends Login {
  /** Mount path of the auth method. */
  readonly mount: string;
  /** Audience of the pod's token. */
  readonly audience: string;

  constructor(principal: Principal, props: KubernetesLoginProps) {
    super(principal, 'Kubernetes', schema, props);
    this.mount = props.auth?.path ?? vaultOf(this).kubernetesAuth;
    this.audience = props.audience ?? 'vault';
    if (!props.auth) addLateDependency(this, () => sharedAuthOf(this));
    new KubernetesAuthBackendRole(this, 'Resource', {
      backend: this.mount,
      roleName: this.role,
      boundServiceAccountNamespaces: [...props.namespaces],
      boundServiceAccountNames: [...props.serviceAccounts],
      audience: this.audience,
      aliasNameSource: 'serviceaccount_uid',
      ...this.tokens,
    });
  }
}
