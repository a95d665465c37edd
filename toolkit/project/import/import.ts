import { policiesOf } from '../../../checks/access/principals';
import { checkStacks, findingText } from '../../../checks/guardrails/check';
import type { Environment } from '../../../config/environment';
import { configFile } from '../../../config/library';
import type { Project } from '../../../config/project';
import type { Waiver } from '../../../config/waiver';
import { UserError } from '../../../constructs/user-error';
import { Acl } from '../../../constructs/vault/acl/acl';
import { environmentNamed, synthesize } from '../../../synth/synthesize';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Context } from '../../context';
import { connectLive } from '../../review/live/connection';
import { readingStatus } from '../../review/live/reader';
import type { NewTenant } from '../tenant-new/additions';
import { checkFree, editsFor, effective, instructions, withTenant, write } from '../tenant-new/registration';
import { checkTenantName } from '../tenant-new/tenant-source';
import { writeAll } from '../write-all';
import type { Adoption } from './adoption';
import { adoptionOf } from './choose';
import { leftAloneLines } from './left-alone';
import { refuseWeakToken } from './needed-policy';
import { mountPaths, readChosen } from './read-chosen';
import { tenantFiles, waiversSource } from './tenant-files';
import { verify } from './verify';
import { configWithWaivers, waiverInstructions, waiversFor } from './waivers';

interface ImportOptions {
  /** Name of the new tenant. */
  readonly name: string;
  /** Paths of secrets engines, and of auth methods with `auth/` in front. */
  readonly mounts: readonly string[];
  /** @default - the only environment */
  readonly environment?: string | undefined;
  /** Whether to declare KV secrets. @default true */
  readonly withSecrets?: boolean | undefined;
}

export interface ImportResult extends Written, Pick<Adoption, 'adopted' | 'leftAlone'> {
  /** Address of Vault. */
  readonly address: string;
  readonly environment: string;
  /** An adopted path that CI cannot read until the stack `vault` is applied. Undefined if CI can plan the tenant now. */
  readonly deniedToCi: string | undefined;
}

/** Writes a tenant that adopts mounts of a running Vault, and adds it to an environment. After an error, nothing is written. */
export async function importTenant({ project, identity, io }: Context, options: ImportOptions): Promise<ImportResult> {
  const { name, mounts, withSecrets = true } = options;
  checkTenantName(name);
  const paths = mountPaths(mounts);
  checkFree(name, project);
  const environment = environmentOf(project, options.environment);
  const stacks = stacksOf(project, environment);
  // Terraform will import from the namespace of the environment.
  const { vault: existing } = environment.existing;
  const live = await connectLive({
    identity: existing ? identity.with({ VAULT_NAMESPACE: existing.namespace }) : identity,
    stacks,
  });
  const { vault, chosen } = await io.withStatus((status) =>
    readChosen(live, paths, withSecrets, readingStatus(live.pace, status)),
  );
  refuseWeakToken(io, vault, paths, withSecrets);
  const adoption = adoptionOf(vault, chosen, ownersIn(stacks));
  if (adoption.adopted.size === 0)
    throw new UserError([`Nothing of ${paths.join(', ')} can be imported.`, ...leftAloneLines(adoption)].join('\n'));

  return {
    ...writeTenant({ name, isImported: true }, environment, project, adoption),
    address: live.vault.address,
    environment: environment.name,
    adopted: adoption.adopted,
    leftAlone: adoption.leftAlone,
    deniedToCi: deniedToCi(stacks, adoption),
  };
}

/** @param before Stacks of the environment without the tenant. */
function deniedToCi(before: readonly SynthesizedStack[], { adopted }: Adoption): string | undefined {
  const acl = new Acl([...policiesOf(before).values()].filter(({ name }) => name === 'ci-plan'));
  return [...adopted.keys()].find((path) => !acl.decide({ path, op: 'read' }).allowed);
}

function environmentOf({ environments }: Project, name: string | undefined): Environment {
  if (name !== undefined) return environmentNamed(environments, name);
  if (environments.length === 1) return environments[0]!;
  if (environments.length === 0)
    throw new UserError('This project has no environment. Add one first: npx strongroom env new');
  throw new UserError(
    `--env is missing. Name the environment of this Vault: ${environments.map((one) => one.name).join(', ')}.`,
  );
}

/** @throws UserError if the project has a finding already, which must not get a waiver. */
function stacksOf(project: Project, { name }: Environment): readonly SynthesizedStack[] {
  const { stacks } = synthesize({ project });
  const { findings } = checkStacks(stacks, project);
  if (findings.length > 0)
    throw new UserError([...findings.map(findingText), 'Fix this before the import.'].join('\n'));
  return stacks.filter(({ environment }) => environment.name === name);
}

/** Returns the names of stacks, by the identities of their objects. */
function ownersIn(stacks: readonly SynthesizedStack[]): ReadonlyMap<string, string> {
  const idsOf = (stack: SynthesizedStack) => stack.allResources().flatMap((one) => stack.identityOf(one)?.id ?? []);
  return new Map(stacks.flatMap((stack) => idsOf(stack).map((id) => [id, stack.name])));
}

interface Written {
  readonly files: readonly string[];
  readonly generated: number;
  readonly waivers: readonly Waiver[];
  /** What a person must add. */
  readonly byHand: readonly string[];
}

function writeTenant(tenant: NewTenant, environment: Environment, project: Project, adoption: Adoption): Written {
  const [{ name }, { root }] = [tenant, project];
  const own = new Map(tenantFiles(name, environment.name, adoption));
  const { intended, waivers } = withTenant(tenant, own, [environment], project, (draft) => {
    const { stacks } = synthesize({ project: draft });
    verify(stacks.find((one) => one.name === `${environment.name}-tenant-${name}`)!, adoption);
    const { findings } = checkStacks(stacks, draft);
    return { intended: draft.environments, waivers: waiversFor(findings, project.organization.owner) };
  });
  if (waivers.length > 0) {
    own.set(`tenants/${name}/waivers.ts`, waiversSource(name, waivers));
    const config = configWithWaivers(project, name, own, waivers.length);
    // Without its waivers, the tenant would stop the synthesis.
    if (config === undefined) {
      writeAll(root, own);
      const byHand = [...waiverInstructions(name), ...instructions(tenant, [environment], own)];
      return { files: [...own.keys()], generated: 0, waivers, byHand };
    }
    own.set(configFile, config);
  }
  const files = effective(new Map([...own, ...editsFor(tenant, [environment], project)]), name, intended, root);
  const generated = write(files, root).length;
  return { files: [...files.keys()], generated, waivers, byHand: instructions(tenant, [environment], files) };
}
