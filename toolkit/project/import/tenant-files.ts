import type { Waiver } from '../../../config/waiver';
import { camelCase, keyOf, literalOf } from '../source-text';
import { classOf } from '../tenant-new/tenant-source';
import type { Adoption } from './adoption';
import { fieldsOf, linesOf, Names } from './code';

/** Returns the files of an imported tenant by their paths, apart from its waivers. */
export function tenantFiles(name: string, environment: string, adoption: Adoption): ReadonlyMap<string, string> {
  return new Map([
    [`tenants/${name}/index.ts`, classSource(name, adoption)],
    [`tenants/${name}/existing.ts`, existingSource(environment, adoption)],
  ]);
}

function classSource(name: string, { sections }: Adoption): string {
  const names = new Names();
  const groups = [...sections.engines, sections.methods, ...sections.principals, ...sections.roles];
  const print = () =>
    groups
      .filter((group) => group.length > 0)
      .map((group) => group.flatMap((statement) => linesOf(statement, names, '    ')).join('\n'));
  // The first pass finds the constants that are used.
  print();
  const body = print().join('\n\n');
  names.imported('adopt');
  names.imported('type TenantProps');
  names.imported('Construct', 'constructs');
  const imports = [...names.imports].sort(([a], [b]) => (a < b ? -1 : 1)).map(importOf);
  return `${imports.join('\n')}
import { existing } from './existing';

/** Secrets of ${name}, and who can use them. */
export class ${classOf(name)} extends Construct {
  constructor(scope: Construct, { environment }: TenantProps) {
    super(scope, '${name}');
    adopt(this, existing[environment]);

${body}
  }
}
`;
}

function importOf([module, names]: readonly [string, ReadonlySet<string>]): string {
  const key = (name: string) => name.replace('type ', '').replace(/./g, (letter) => letter.toLowerCase() + letter);
  const sorted = [...names].sort((a, b) => (key(a) < key(b) ? -1 : 1));
  const line = `import { ${sorted.join(', ')} } from '${module}';`;
  return line.length <= 120 ? line : `import {\n  ${sorted.join(',\n  ')},\n} from '${module}';`;
}

function existingSource(environment: string, { adopted }: Adoption): string {
  const paths = [...adopted.keys()].sort();
  const line = `  ${keyOf(environment)}: ${literalOf(paths)},`;
  const long = [`  ${keyOf(environment)}: [`, ...paths.map((path) => `    ${literalOf(path)},`), '  ],'];
  return `/**
 * Objects that Vault had before this tenant, by environment. The first apply imports them, and the list has no effect afterwards.
 * In other environments, Terraform creates them.
 */
export const existing: Readonly<Record<string, readonly string[]>> = {
${line.length <= 120 ? line : long.join('\n')}
};
`;
}

/** Returns the name of the constant with a tenant's waivers. */
export function waiversName(tenant: string): string {
  return `${camelCase(tenant)}Waivers`;
}

export function waiversSource(tenant: string, waivers: readonly Waiver[]): string {
  const items = waivers.flatMap((waiver) => ['  {', ...fieldsOf(waiver, new Names(), '    '), '  },']);
  return `import type { Waiver } from 'strongroom';

/** Findings that Vault had when ${tenant} was imported. Fix each after the first apply, and delete its waiver. */
export const ${waiversName(tenant)}: readonly Waiver[] = [
${items.join('\n')}
];
`;
}
