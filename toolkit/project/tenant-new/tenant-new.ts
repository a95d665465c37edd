import type { Environment } from '../../../config/environment';
import type { Project } from '../../../config/project';
import { listed, shown } from '../../../constructs/explain';
import { UserError } from '../../../constructs/user-error';
import { environmentNamed } from '../../../synth/synthesize';
import type { Context } from '../../context';
import { stacksWithoutFindings } from '../draft';
import type { NewTenant } from './additions';
import { checkFree, editsFor, effective, instructions, withTenant, write } from './registration';
import { checkTenantName, type DatabaseKind, databaseKinds, tenantSource } from './tenant-source';

export interface TenantNewOptions {
  readonly name: string;
  readonly env?: readonly string[];
  readonly database?: string | true;
  readonly databaseHost?: string;
}

export interface TenantNewResult {
  readonly tenant: NewTenant;
  /** The chosen environments, as they were before. */
  readonly environments: readonly Environment[];
  /** The source files that were written, relative to the project. The first has the class of the tenant. */
  readonly files: readonly string[];
  /** The generated files that have changed. */
  readonly generated: readonly string[];
  /** Instructions for the files that could not be changed safely. Empty if the tenant is in all chosen environments. */
  readonly byHand: readonly string[];
}

/** Writes a tenant, and adds it to environments. Nothing is written unless their stacks have no findings. */
export async function createTenant(
  { project }: Pick<Context, 'project'>,
  options: TenantNewOptions,
): Promise<TenantNewResult> {
  const { name } = options;
  checkTenantName(name);
  const tenant = tenantFrom(options);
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

  return {
    tenant,
    environments: chosen,
    files: [...files.keys()],
    generated,
    byHand: instructions(tenant, chosen, files),
  };
}

function tenantFrom({ name, database, databaseHost }: TenantNewOptions): NewTenant {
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
