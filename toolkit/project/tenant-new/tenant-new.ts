import type { Environment } from '../../../config/environment';
import type { Project } from '../../../config/project';
import { listed, shown } from '../../../constructs/explain';
import { UserError } from '../../../constructs/user-error';
import { loadProject } from '../../../synth/load-project';
import { environmentNamed } from '../../../synth/synthesize';
import { counted } from '../../text';
import { stacksWithoutFindings } from '../draft';
import type { NewTenant } from './additions';
import { checkFree, editsFor, effective, fileOf, instructions, withTenant, write } from './registration';
import { checkTenantName, type DatabaseKind, databaseKinds, tenantSource } from './tenant-source';

interface TenantNewOptions {
  readonly env?: readonly string[];
  readonly database?: string | true;
  readonly databaseHost?: string;
}

/** Writes a tenant, and adds it to environments. Nothing is written unless their stacks have no findings. */
export function createTenant(name: string, options: TenantNewOptions): void {
  checkTenantName(name);
  const tenant = tenantFrom(name, options);
  const project = loadProject();
  const file = `tenants/${name}.ts`;
  checkFree(name, project);
  const chosen = chosenEnvironments(project, options.env);
  if (options.databaseHost !== undefined && chosen.length > 1) {
    throw new UserError(
      '--database-host is for one environment, because each Vault changes the password. Leave it out, and write each host into its file.',
    );
  }
  const own = new Map([[file, tenantSource(name, tenant.database?.kind)]]);
  const intended = withTenant(tenant, own, chosen, project, (draft) => {
    for (const one of chosen) stacksWithoutFindings(draft, one.name);
    return draft.environments;
  });
  const files = effective(new Map([...own, ...editsFor(tenant, chosen, project)]), name, intended, project.root);
  const generated = write(files, project.root);

  console.log(`Wrote ${[...files.keys()].join(', ')}, and ${counted(generated.length, 'generated file')}.`);
  const byHand = instructions(tenant, chosen, files);
  if (byHand.length > 0) {
    console.log(['\nThese files cannot be changed safely by a program. Add:', ...byHand].join('\n'));
  } else
    console.log(`${name} is a tenant of ${chosen.map((one) => one.name).join(', ')}. The stacks have no findings.`);
  if (tenant.database && tenant.database.host === undefined)
    console.log(`The host of ${name}-db is an example. Replace it in ${chosen.map(fileOf).join(', ')}.`);
  console.log(`\nDeclare its secrets in ${file}. Then run npx strongroom check --write, and commit the files.`);
}

function tenantFrom(name: string, { database, databaseHost }: TenantNewOptions): NewTenant {
  if (database === undefined && databaseHost === undefined) return { name };
  const kind = typeof database === 'string' ? database : 'postgres';
  if (!Object.hasOwn(databaseKinds, kind))
    throw new UserError(`--database: ${shown(kind)} is not possible here. Use ${listed(Object.keys(databaseKinds))}.`);
  return { name, database: { kind: kind as DatabaseKind, host: databaseHost } };
}

function chosenEnvironments({ environments }: Project, names?: readonly string[]): readonly Environment[] {
  const given = new Set(names?.flatMap((name) => name.split(',')));
  if (given.size > 0) return [...given].map((name) => environmentNamed(environments, name));
  const first = environments.find(({ disposable, production }) => !disposable && !production) ?? environments[0];
  if (!first) throw new UserError('This project has no environment. Add one first: npx strongroom env new');
  return [first];
}
