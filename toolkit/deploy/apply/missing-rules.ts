import { mountFor } from '../../../checks/access/mounts';
import { policiesOf } from '../../../checks/access/principals';
import { UserError } from '../../../constructs/user-error';
import { Acl } from '../../../constructs/vault/acl/acl';
import { ANY_SEGMENT } from '../../../constructs/vault/acl/overlap';
import { parse } from '../../../constructs/vault/acl/parse';
import { References } from '../../../synth/references';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { encodedPath } from '../../clients/vault';
import { vaultClient } from '../../clients/vault-connection';
import type { EnvironmentContext } from '../../context';
import type { Selection } from './selection';

/** @throws UserError if a stack writes into a mount, and the caller gets its rules for that mount only with the stack `vault`. */
export async function refuseMissingRules(context: EnvironmentContext, { toApply, saved }: Selection): Promise<void> {
  const inVault = toApply.filter((stack) => stack.uses('vault'));
  if (inVault.length === 0 || inVault.some(({ part }) => part === 'vault')) return;
  // Terraform reports a Vault that does not answer.
  const deployed = await deployedAcl(context).catch(() => undefined);
  const ofCi = deployed && policiesOf(context.stacks.filter(({ part }) => part === 'vault')).get('ci-apply');
  if (!deployed || !ofCi) return;
  const declared = new Acl([ofCi]);
  const missing = new Set(inVault.flatMap((stack) => closedMounts(stack, declared, deployed)));
  if (missing.size === 0) return;
  const { name } = context.environment;
  const command = `npx strongroom apply ${name} vault ${toApply.map(({ part }) => part).join(' ')}`;
  throw new UserError(
    `Nothing was applied. Your token has no rules for ${[...missing].join(', ')} yet. The stack vault adds them. ` +
      (saved ? `Run npx strongroom plan ${name} --save, and then: ${command} --saved` : `Run: ${command}`),
  );
}

/** Reads the policies of a token of CI or break-glass. CI cannot ask Vault for its capabilities. */
async function deployedAcl(context: EnvironmentContext): Promise<Acl | undefined> {
  const { vault } = vaultClient(context);
  const read = async (path: string) =>
    (await vault.expect('GET', encodedPath(path), { seconds: 30, retry: false })).data;
  const token = await read('auth/token/lookup-self');
  const names: readonly string[] = [...token.policies, ...(token.identity_policies ?? [])];
  if (!names.includes('ci-apply') && !names.includes('break-glass')) return undefined;
  const policies = names.map(async (name) => ({
    name,
    rules: parse((await read(`sys/policies/acl/${name}`)).policy).rules,
  }));
  return new Acl(await Promise.all(policies));
}

/** Returns the mounts that a stack writes into, and in which only the declared policy allows any of these writes. */
function closedMounts(stack: SynthesizedStack, declared: Acl, deployed: Acl): readonly string[] {
  const references = new References(stack);
  const canWrite = (acl: Acl, path: string): boolean => acl.decide({ path, op: 'update' }).allowed;
  const examples = declared.rules.map(({ rule }) => rule.path.replace(/[+*]/g, ANY_SEGMENT));
  return stack.allResources().flatMap((resource) => {
    const mount = mountFor(resource, references)?.path;
    if (!mount || ['vault_mount', 'vault_auth_backend'].includes(resource.type)) return [];
    const id = stack.identityOf(resource)?.id ?? '';
    const ofAuthMethod = id.startsWith('auth/') ? id : `${mount}/config`;
    const paths = mount.startsWith('auth/') ? [ofAuthMethod] : examples.filter((path) => path.startsWith(`${mount}/`));
    const writes = paths.filter((path) => canWrite(declared, path));
    return writes.length > 0 && !writes.some((path) => canWrite(deployed, path)) ? mount : [];
  });
}
