import { fieldTable } from './fields';
import { page } from './markdown';
import type { Source } from './source';

export function configurationPage(source: Source): string {
  const exported = source.exportsOf('index.ts');
  const typeOf = (name: string) => source.checker.getDeclaredTypeOfSymbol(exported.find((one) => one.name === name)!);
  const fieldsOf = (name: string) => fieldTable(source, typeOf(name));
  const project = fieldsOf('ProjectConfig').replace(/^\| `(organization\.|environments\[\]\.).*\n/gm, '');
  return page('Reference: configuration', [
    '[Configure a project](../configuration.md) and [Add an environment](../add-an-environment.md) have examples.',
    '## Project',
    'The argument of `defineConfig` in `strongroom.config.ts`.',
    project,
    '## Organization',
    'The type `OrganizationInput`.',
    fieldsOf('OrganizationInput'),
    '## Environment',
    'The type `EnvironmentInput`.',
    fieldsOf('EnvironmentInput'),
    '## Tenant',
    "The type `TenantProps`: the second argument of a tenant's constructor. Strongroom fills it in.",
    fieldsOf('TenantProps').replaceAll('**required**', '-'),
  ]);
}
