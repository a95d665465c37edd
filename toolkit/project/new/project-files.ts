import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { camelCase, environmentSource, fieldLines, keyOf } from '../source-text';
import { classOf, tenantSource } from '../tenant-new/tenant-source';
import { inputsFrom, type ProjectAnswers } from './answers';

/** Each name ends with `.tpl`, because npm packs no .gitignore and no .npmrc. */
const templates = join(__dirname, '../templates/project');

const comments = {
  owner: 'Value of the tag `owner`.',
  oidc: 'Identity provider of people.',
  github: 'This repository. `gh api repos/OWNER/NAME --jq .id` prints its ID.',
  alertsPage: 'Each alert links to its section of this page.',
  roles: 'IAM roles of people, as path and name. `strongroom bootstrap` creates those that an account does not have.',
};

/**
 * Returns the files of a new project that people edit, by their paths, apart from package.json.
 *
 * @param project Name of the project, as npm accepts it.
 */
export function projectFiles(project: string, answers: ProjectAnswers): Map<string, string> {
  const { organization, environment } = inputsFrom(answers);
  const { name, tenant } = answers;
  const values: Readonly<Record<string, string>> = {
    ...{ PROJECT: project, ENVIRONMENT: name, ENVIRONMENT_CONSTANT: camelCase(name) },
    ...{ TENANT: tenant, TENANT_KEY: keyOf(tenant), TENANT_CLASS: classOf(tenant) },
  };
  const filled = readdirSync(templates, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.tpl'))
    .map((path): [string, string] => [
      path.replaceAll(sep, '/').replace(/\.tpl$/, ''),
      readFileSync(join(templates, path), 'utf8').replace(/__([A-Z][A-Z_]*?)__/g, (_, key: string) => values[key]!),
    ]);
  const organizationSource = [
    "import type { OrganizationInput } from 'strongroom';\n",
    '/** What all environments share. */',
    'export const organization = {',
    ...fieldLines(organization, comments),
    '} satisfies OrganizationInput;\n',
  ];
  return new Map([
    ...filled,
    ['environments/organization.ts', organizationSource.join('\n')],
    [`environments/${name}.ts`, environmentSource(environment)],
    [`tenants/${tenant}.ts`, tenantSource(tenant)],
  ]);
}
