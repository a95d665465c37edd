// The steps for changes that an apply cannot make. docs/operation/changes.md lists these changes.

import { engineKind, vaultResources } from '../../constructs/vault/internal/kinds/lookup';
import { applyAsBreakGlass } from '../../constructs/vault/internal/kinds/steps';
import type { Facts } from '../../synth/record';
import { shellWord } from './refusal';

/** An object that holds data. */
interface Holder {
  readonly type: string;
  /** Its identity, if it has one. */
  readonly id?: string;
  readonly facts?: Facts;
}

/** Deleting a mount comes first: CI may not, and Vault revokes the leases of a mount only while it has its connections. */
export function removalSteps({ type, id = '', facts }: Holder): readonly string[] {
  const [, kind = '', path = ''] = /^sys\/(mounts|auth|audit)\/(.+)$/.exec(id) ?? [];
  const command = { mounts: 'secrets', auth: 'auth', audit: 'audit' }[kind];
  const copy = 'Move its clients away, and copy the data that you still need.';
  const described = vaultResources.get(type);
  const mountType = String(facts?.['type'] ?? described?.mountType);
  if (described?.place === 'engine' && engineKind(mountType).planNeedsMount) return [copy, applyAsBreakGlass];
  if (command) {
    return [copy, `As break-glass, delete it with all that it holds: vault ${command} disable ${shellWord(path)}`];
  }
  if (described?.removal) return described.removal(id || '<path>');
  if (type === 'aws_s3_bucket')
    return [copy, 'Empty the bucket. S3 refuses that until the last lock has ended.', applyAsBreakGlass];
  // The namespace has Helm's record of a release, without which Helm cannot delete the rest.
  if (type === 'kubernetes_namespace_v1')
    return [copy, `${applyAsBreakGlass}. First apply the later stacks that had something in it, such as operations.`];
  if (type.startsWith('aws_')) return [copy, applyAsBreakGlass];
  return [
    copy,
    'After the approval, apply with an identity that can delete it, as docs/operation/changes.md describes.',
  ];
}

export function renamingSteps({ type }: Holder): readonly string[] {
  return [
    'Restore the old name, and add a second construct with the new name. Apply.',
    vaultResources.get(type)?.switchOver ??
      'Give the clients access to both, fill the new one, and move the clients to it.',
    'Remove the old construct. That is refused with its own steps.',
  ];
}

/** Each stack has its own state, and Terraform cannot move an object between two. */
export function restackingSteps(holdsData: boolean): readonly string[] {
  return [
    'Restore it in its old stack, and add it to the new stack with another name. Apply.',
    holdsData ? 'Move its clients and data to the new one.' : 'Move its clients to the new name.',
    'Remove it from the old stack.',
  ];
}

export function moveSteps(address: string): readonly string[] {
  return [`Move its state: call moveFromId('${address}') on the TerraformResource that has it now.`];
}

/** Stacks that end only with their environment. */
export const coreParts: readonly string[] = [
  ...['bootstrap', 'network', 'seal', 'snapshots'],
  ...['cluster', 'platform', 'vault-server', 'vault'],
];

/** Steps for a change that needs another environment. */
export function relocationSteps(environment: string): readonly string[] {
  return [
    'Restore the value, and add an environment with the new one: npx strongroom env new',
    `Move the clients and their secrets to it, and then run npx strongroom destroy ${environment}`,
  ];
}

export function stackRemovalSteps(environment: string, part: string): readonly string[] {
  if (coreParts.includes(part)) return relocationSteps(environment);
  return [
    ...(part.startsWith('tenant-') ? ['Move its clients away, and copy the data that you still need.'] : []),
    `Before you merge the change, delete the stack as break-glass: npx strongroom destroy ${environment} ${shellWord(part)}`,
  ];
}
