import { ApproleAuthBackendRole } from '@cdktf/provider-vault/lib/approle-auth-backend-role';
import { AwsAuthBackendRole } from '@cdktf/provider-vault/lib/aws-auth-backend-role';
import { GithubTeam } from '@cdktf/provider-vault/lib/github-team';
import { IdentityEntity } from '@cdktf/provider-vault/lib/identity-entity';
import { IdentityGroup } from '@cdktf/provider-vault/lib/identity-group';
import { JwtAuthBackendRole } from '@cdktf/provider-vault/lib/jwt-auth-backend-role';
import { KubernetesAuthBackendRole } from '@cdktf/provider-vault/lib/kubernetes-auth-backend-role';
import { PasswordPolicy } from '@cdktf/provider-vault/lib/password-policy';
import { Policy } from '@cdktf/provider-vault/lib/policy';
import type { TerraformStack } from 'cdktf';
import type { IConstruct } from 'constructs';
import { Delivery } from '../constructs/delivery/delivery';
import { Workload } from '../constructs/vault/workload';
import { mountsIn } from './mounts';

/**
 * Finds objects of Vault that two constructs would create under the same name, and mounts inside other mounts.
 *
 * Terraform cannot find the former, because the constructs may be in different states: the last apply would win. Vault refuses the
 * latter.
 *
 * @param stacks All stacks of one environment with a Vault provider.
 * @returns A sentence for each mistake.
 */
export function namesTakenTwice(stacks: readonly TerraformStack[]): string[] {
  const taken = new Map<string, IConstruct[]>();
  for (const node of stacks.flatMap((stack) => stack.node.findAll())) {
    const name = nameInVault(node);
    if (name) taken.set(name, [...(taken.get(name) ?? []), node]);
  }
  const twice = [...taken]
    .filter(([, nodes]) => nodes.length > 1)
    .map(
      ([name, nodes]) =>
        `${places(nodes)} are both the ${name}. Give each its own, for example with the tenant in front.`,
    );
  const nested = [...taken].flatMap(([name, nodes]) =>
    mountsAbove(name)
      .filter((above) => taken.has(above))
      .map(
        (above) =>
          `${places(nodes)}, the ${name}, would be inside ${places(taken.get(above)!)}, the ${above}, which Vault refuses. ` +
          'Move one of them, for example beside the other.',
      ),
  );
  return [...twice, ...nested];
}

function places(nodes: readonly IConstruct[]): string {
  return nodes
    .map(({ node }) => node.path)
    .sort()
    .join(' and ');
}

const MOUNT = /^((?:mount|auth method) ')(.*)'$/;

/** Names of the mounts above one: for `mount 'a/b/c'`, `mount 'a/b'` and `mount 'a'`. */
function mountsAbove(name: string): readonly string[] {
  const [, kind, path] = MOUNT.exec(name) ?? [];
  if (path === undefined) return [];
  const segments = path.split('/');
  return segments.slice(1).map((_, index) => `${kind}${segments.slice(0, index + 1).join('/')}'`);
}

/** Returns kind and name of the object that a construct creates, such as `policy 'shop'`. */
export function nameInVault(node: IConstruct): string | undefined {
  const [mount] = mountsIn([node]);
  if (mount) return `${mount.isAuthMethod ? 'auth method' : 'mount'} '${mount.path}'`;
  for (const kind of kinds) {
    const name = kind(node);
    if (name) return name;
  }
  return undefined;
}

/** Returns the name of a construct of `type` in Vault. */
function named<T>(type: new (...args: never[]) => T, name: (node: T) => string) {
  return (node: IConstruct) => (node instanceof type ? name(node) : undefined);
}

const kinds = [
  named(Delivery, ({ workload, secret }) => `Kubernetes Secret '${workload.namespace}/${secret}'`),
  named(
    Workload,
    ({ namespace, serviceAccount }) => `workload with the service account '${namespace}/${serviceAccount}'`,
  ),
  named(Policy, ({ nameInput }) => `policy '${nameInput}'`),
  named(PasswordPolicy, ({ nameInput }) => `password policy '${nameInput}'`),
  named(KubernetesAuthBackendRole, ({ roleNameInput, backendInput }) => `role '${roleNameInput}' of '${backendInput}'`),
  named(ApproleAuthBackendRole, ({ roleNameInput, backendInput }) => `role '${roleNameInput}' of '${backendInput}'`),
  named(JwtAuthBackendRole, ({ roleNameInput, backendInput }) => `role '${roleNameInput}' of '${backendInput}'`),
  named(AwsAuthBackendRole, ({ roleInput, backendInput }) => `role '${roleInput}' of '${backendInput}'`),
  named(GithubTeam, ({ teamInput, backendInput }) => `team '${teamInput}' of '${backendInput}'`),
  named(IdentityGroup, ({ nameInput }) => `group '${nameInput}'`),
  named(IdentityEntity, ({ nameInput }) => `entity '${nameInput}'`),
];
