// The only file of the toolkit that reads the variables of this process. Logins come from an Identity.
import type { Variables } from './identity';

type Setting = 'PATH' | 'XDG_CACHE_HOME' | 'TERRAFORM_BINARY_NAME' | `STRONGROOM_${string}`;

/** Returns a variable that is the same for all identities. An empty variable counts as not set. */
export function setting(name: Setting): string | undefined {
  return process.env[name] || undefined;
}

/** Whether the user has set a variable, for advice on what to correct. */
export function isSetInShell(name: string): boolean {
  return Boolean(process.env[name]);
}

/** The variables of this process, without those that configure AWS, Terraform, Vault, Kubernetes or Helm. */
export function machineVariables(): Variables {
  const configuring = /^((AWS|TF|VAULT|KUBE|HELM)_|KUBECONFIG$)/;
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !configuring.test(name)));
}
