// Adds the files of a tenant to a project: to its list of tenants, and to environments.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Environment } from '../../../config/environment';
import { type Project, readEnvironments } from '../../../config/project';
import { UserError } from '../../../constructs/user-error';
import { withChangedDraft } from '../draft';
import { refreshGeneratedFiles } from '../generated/generated-files';
import { constantNamed, usesName, withField, withImport } from '../source-edits';
import { keyOf } from '../source-text';
import { writeAll } from '../write-all';
import { fieldsWithTenant, itemsFor, type NewTenant, sourceWithTenant } from './additions';
import { classOf } from './tenant-source';

type Texts = ReadonlyMap<string, string>;

const indexFile = 'tenants/index.ts';
export const fileOf = ({ name }: Environment) => `environments/${name}.ts`;

/** @throws UserError if the project has a tenant or a file of this name. */
export function checkFree(name: string, { tenants, root }: Project): void {
  if (name in tenants) throw new UserError(`tenant: '${name}' exists already. Use another name.`);
  const taken = [`tenants/${name}.ts`, `tenants/${name}`].find((path) => existsSync(join(root, path)));
  if (taken) throw new UserError(`tenant: '${name}' is not free, because ${taken} exists. Use another name.`);
}

/** An environment can name only a tenant that is listed. */
export function editsFor(tenant: NewTenant, chosen: readonly Environment[], { root }: Project): [string, string][] {
  const textOf = (path: string) => (existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : '');
  const { name } = tenant;
  const index = textOf(indexFile);
  const listing = withField(withImport(index, classOf(name), name), constantNamed('tenants'), entryOf(name));
  if (listing === undefined || usesName(index, classOf(name))) return [];
  const environments = chosen.flatMap((one): [string, string][] => {
    const source = sourceWithTenant(textOf(fileOf(one)), one, tenant);
    return source === undefined ? [] : [[fileOf(one), source]];
  });
  return [[indexFile, listing], ...environments];
}

function entryOf(name: string): string {
  return `${keyOf(name)}: ${classOf(name)}`;
}

/**
 * Runs `work` on the project as it will be with the tenant.
 *
 * @param own Files of the tenant. The first has its class.
 * @throws UserError if an environment has a mistake then.
 */
export function withTenant<Result>(
  tenant: NewTenant,
  own: Texts,
  chosen: readonly Environment[],
  project: Project,
  work: (draft: Project) => Result,
): Result {
  const [{ name }, [file]] = [tenant, own.keys()];
  const inputs = project.inputs.map((input, index) => {
    const environment = project.environments[index]!;
    return chosen.includes(environment) ? { ...input, ...fieldsWithTenant(environment, tenant) } : input;
  });
  return withChangedDraft(project.root, own, ({ root }) => {
    const tenants = { ...project.tenants, [name]: require(join(root, file!))[classOf(name)] };
    return work({ ...project, tenants, environments: readEnvironments(inputs, { ...project, tenants }) });
  });
}

/** Leaves out the changes that do not have the intended effect. They are tried together, because environments depend on each other. */
export function effective(files: Texts, name: string, intended: readonly Environment[], root: string): Texts {
  const environmentFiles = intended.map(fileOf).filter((path) => files.has(path));
  let failed: readonly string[];
  try {
    failed = withChangedDraft(root, files, ({ tenants, environments }) => [
      ...(name in tenants ? [] : [indexFile]),
      ...intended.filter((one, index) => !isDeepStrictEqual(one, environments[index])).map(fileOf),
    ]);
  } catch {
    failed = environmentFiles.length > 0 ? environmentFiles : [indexFile];
  }
  const rest = new Map([...files].filter(([path]) => !failed.includes(path)));
  return rest.size === files.size ? files : effective(rest, name, intended, root);
}

/** Returns the generated files that have changed. */
export function write(files: Texts, root: string): readonly string[] {
  return withChangedDraft(root, files, (draft) => {
    const undo = writeAll(root, files);
    try {
      return refreshGeneratedFiles({ ...draft, root });
    } catch (error) {
      undo();
      throw error instanceof UserError ? new UserError(`${error.message}\nThe tenant was not added.`) : error;
    }
  });
}

/** Returns the lines that tell a person what to add to the files that were not written. */
export function instructions(tenant: NewTenant, chosen: readonly Environment[], written: Texts): readonly string[] {
  const { name } = tenant;
  const listing = [
    `  ${indexFile}`,
    `    import { ${classOf(name)} } from './${name}';`,
    `    to tenants: ${entryOf(name)}`,
  ];
  return [
    ...(written.has(indexFile) ? [] : listing),
    ...chosen
      .filter((one) => !written.has(fileOf(one)))
      .flatMap((one) => [
        `  ${fileOf(one)}`,
        ...itemsFor(tenant, one).map(([field, item]) => `    to ${field}: ${item}`),
      ]),
  ];
}
