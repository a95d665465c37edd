import { fieldTable } from './fields';
import { page } from './markdown';
import type { Source } from './source';

export function configurationPage(source: Source): string {
  const exported = source.exportsOf('index.ts');
  const typeOf = (name: string) => source.checker.getDeclaredTypeOfSymbol(exported.find((one) => one.name === name)!);
  const fieldsOf = (name: string) => fieldTable(source, typeOf(name));
  /** @param inner Beginnings of the fields that another table has. */
  const without = (inner: RegExp, name: string) =>
    fieldsOf(name).replace(new RegExp(`\\n\\| \`(${inner.source}).*`, 'g'), '');
  /** For values that Strongroom fills in. */
  const given = (table: string) => table.replaceAll('**required**', '-');
  return page('Reference: configuration', [
    '[Configure a project](../guides/configuration.md) and [Add an environment](../guides/add-an-environment.md) have examples.',
    'A field inside an optional object is **required** only if you write that object. In a path, `<name>` is a name that you choose, ' +
      '`<key>` is one of the listed keys, and `[]` is an element of a list.',
    '## Project',
    'The argument of `defineConfig` in `strongroom.config.ts`.',
    without(/organization\.|environments\[\]\./, 'ProjectConfig'),
    '## Organization',
    'The type `OrganizationInput`.',
    fieldsOf('OrganizationInput'),
    '## Environment',
    'The type `EnvironmentInput`.',
    fieldsOf('EnvironmentInput'),
    '## Tenant',
    "The type `TenantProps`: the second argument of a tenant's constructor. Strongroom fills it in.",
    given(fieldsOf('TenantProps')),
    '## Guardrail',
    'The type `Guardrail`: an element of `guardrails`.',
    fieldsOf('Guardrail'),
    'Its `check` gets a `CheckedStack`:',
    given(fieldsOf('CheckedStack')),
    'A resource or data source is a `SynthesizedElement`:',
    given(fieldsOf('SynthesizedElement')),
    '## Extension',
    'The type `EnvironmentStacks`: the argument of `extend`.',
    given(without(/environment\./, 'EnvironmentStacks')),
    'The `props` of `addStack`:',
    fieldsOf('ExtraStackProps'),
    'The `permissions` of `allow`. All four lists have statements of the same form:',
    without(/(apply|platformRoles|tenantRoles)\[\]\./, 'MorePermissions'),
  ]);
}
