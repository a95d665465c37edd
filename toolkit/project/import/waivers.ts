import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PlacedFinding } from '../../../checks/guardrails/check';
import { configFile } from '../../../config/library';
import type { Project } from '../../../config/project';
import type { Waiver } from '../../../config/waiver';
import { withChangedDraft } from '../draft';
import { argumentOf, fieldOf, hasField, withField, withImport, withItem } from '../source-edits';
import { waiversName } from './tenant-files';

const DAYS = 90;

/** Returns one waiver for each rule and place. Its reason has the fixes. */
export function waiversFor(findings: readonly PlacedFinding[], owner: string, now = Date.now()): readonly Waiver[] {
  const expires = new Date(now + DAYS * 86_400_000).toISOString().slice(0, 10);
  const waivers = new Map<string, Waiver>();
  for (const { guardrail, path: at, fix } of findings) {
    const key = `${guardrail.id} ${at}`;
    const reason = `${waivers.get(key)?.reason ?? 'Imported as Vault had it.'} ${fix}`;
    waivers.set(key, { rule: guardrail.id, at, reason, owner, expires });
  }
  return [...waivers.values()];
}

/**
 * Returns the configuration of a project with the waivers of a tenant. Returns undefined if a program cannot add them safely.
 *
 * @param own Files of the tenant, with its `count` waivers.
 */
export function configWithWaivers(
  { root, waivers }: Project,
  tenant: string,
  own: ReadonlyMap<string, string>,
  count: number,
): string | undefined {
  const name = waiversName(tenant);
  const source = withImport(readFileSync(join(root, configFile), 'utf8'), name, `tenants/${tenant}/waivers`);
  const config = argumentOf('defineConfig');
  const edited = hasField(source, config, 'waivers')
    ? withItem(source, fieldOf(config, 'waivers'), `...${name}`)
    : withField(source, config, `waivers: [...${name}]`);
  try {
    const draft = edited && withChangedDraft(root, new Map([...own, [configFile, edited]]), (one) => one.waivers);
    return draft && draft.length === waivers.length + count ? edited : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the lines that tell a person how to add the waivers. */
export function waiverInstructions(tenant: string): readonly string[] {
  const name = waiversName(tenant);
  return [
    `  ${configFile}`,
    `    import { ${name} } from './tenants/${tenant}/waivers';`,
    `    to waivers: ...${name}`,
  ];
}
