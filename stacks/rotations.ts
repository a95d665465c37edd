import { TerraformStack } from 'cdktf';
import type { IConstruct } from 'constructs';
import { bundle } from '../config/bundles';
import type { RotatedSecret } from '../constructs/compliance/declared';
import { rotationJobName } from '../constructs/compliance/rotation-job';
import { KubernetesLogin } from '../constructs/vault/auth/kubernetes-login';
import { Duration } from '../constructs/vault/duration';
import { printFields } from '../constructs/vault/engines/kv-field';
import { KvSecret } from '../constructs/vault/engines/kv-secret';
import { Principal } from '../constructs/vault/principal';
import { platform } from './names';

/** The secrets with `autoRotate`. */
export function rotatedAmong(constructs: readonly IConstruct[]): readonly KvSecret[] {
  return constructs.filter((one): one is KvSecret => one instanceof KvSecret && one.autoRotate);
}

/** The rotation job in one tenant. It can write the secrets of this stack that have `autoRotate`, and read no values. */
class Rotator extends Principal {}

/** Lets the rotation job log in for a tenant that needs it. The policy and the role are in the tenant's own state. */
export function addRotator(stack: TerraformStack, tenant: string): void {
  const secrets = rotatedAmong(stack.node.findAll());
  if (secrets.length === 0) return;
  const rotator = new Rotator(stack, `${tenant}-${rotationJobName}`);
  for (const secret of secrets) {
    const { mount, path } = secret.source;
    secret.grantReadMetadata(rotator);
    rotator.allow(secret, `${mount}/data/${path}`, 'patch');
  }
  for (const source of new Set(secrets.flatMap(({ fields }) => Object.values(fields)))) {
    if (source.startsWith('random:')) rotator.allow(stack, `sys/tools/${source.replace(':', '/')}`, 'update');
  }
  new KubernetesLogin(rotator, {
    namespaces: [platform.vaultNamespace],
    serviceAccounts: [rotationJobName],
    token: { ttl: Duration.minutes(10), maxTtl: Duration.minutes(10) },
    defaultPolicy: false,
  });
}

/** Files of the rotation job: its program, and the secrets of each role. @param ofTenants All constructs of the tenants. */
export function rotationFiles(ofTenants: readonly IConstruct[]) {
  const rotations = ofTenants
    .filter((one) => one instanceof Rotator)
    .map((rotator) => [rotator.policyName, rotatedAmong(TerraformStack.of(rotator).node.findAll()).map(described)]);
  return { 'job.js': bundle('rotation-job.js'), 'secrets.json': JSON.stringify(Object.fromEntries(rotations)) };
}

function described({ source, fields, rotation }: KvSecret): RotatedSecret {
  const days = rotation!.toSeconds() / 86_400;
  return { mount: source.mount, name: source.path, fields, label: printFields(fields), days };
}
