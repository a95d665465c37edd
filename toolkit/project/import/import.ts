import { checkStacks, findingText } from '../../../checks/guardrails/check';
import type { Environment } from '../../../config/environment';
import { configFile } from '../../../config/library';
import type { Project } from '../../../config/project';
import type { Waiver } from '../../../config/waiver';
import { UserError } from '../../../constructs/user-error';
import { loadProject } from '../../../synth/load-project';
import { environmentNamed, synthesize } from '../../../synth/synthesize';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { connectLive } from '../../review/live/connection';
import { withProgress } from '../../review/live/progress';
import { counted } from '../../text';
import type { NewTenant } from '../tenant-new/additions';
import { checkFree, editsFor, effective, instructions, withTenant, write } from '../tenant-new/registration';
import { checkTenantName } from '../tenant-new/tenant-source';
import { writeAll } from '../write-all';
import type { Adoption } from './adoption';
import { adoptionOf } from './choose';
import { refuseWeakToken } from './needed-policy';
import { mountPaths, readChosen } from './read-chosen';
import { adoptedText, firstApplyLines, leftAloneLines, nextSteps, waiverLines } from './report';
import { tenantFiles, waiversSource } from './tenant-files';
import { verify } from './verify';
import { configWithWaivers, waiverInstructions, waiversFor } from './waivers';

interface ImportOptions {
  readonly env?: string;
  /** @default true */
  readonly secrets?: boolean;
}

/** Writes a tenant that adopts mounts of a running Vault, and adds it to an environment. After an error, nothing is written. */
export async function importTenant(name: string, mounts: readonly string[], options: ImportOptions): Promise<void> {
  checkTenantName(name);
  const paths = mountPaths(mounts);
  const project = loadProject();
  checkFree(name, project);
  const environment = environmentOf(project, options.env);
  const stacks = stacksOf(project, environment);
  // Terraform will import from the namespace of the environment.
  const { vault: existing } = environment.existing;
  const live = await connectLive({ ...process.env, ...(existing && { VAULT_NAMESPACE: existing.namespace }) }, stacks);
  const withSecrets = options.secrets ?? true;
  const { vault, chosen } = await withProgress(live.pace, (say) => readChosen(live, paths, withSecrets, say));
  refuseWeakToken(vault, paths, withSecrets);
  const adoption = adoptionOf(vault, chosen, ownersIn(stacks));
  if (adoption.adopted.size === 0)
    throw new UserError([`Nothing of ${paths.join(', ')} can be imported.`, ...leftAloneLines(adoption)].join('\n'));

  const { files, generated, waivers, byHand } = writeTenant({ name, isImported: true }, environment, project, adoption);
  console.log(
    [
      `${name} adopts ${adoptedText(adoption)} of ${live.vault.address} in ${environment.name}.`,
      `Wrote ${files.join(', ')}, and ${counted(generated, 'generated file')}.`,
      ...leftAloneLines(adoption),
      ...waiverLines(waivers),
      ...firstApplyLines(adoption),
      ...(byHand.length > 0 ? ['\nThese files cannot be changed safely by a program. Add:', ...byHand] : []),
      ...nextSteps(environment.name, stacks, adoption),
    ].join('\n'),
  );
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
