import { fileOf } from '../../toolkit/project/tenant-new/registration';
import { createTenant, type TenantNewOptions } from '../../toolkit/project/tenant-new/tenant-new';
import { counted } from '../../toolkit/text';
import { projectContext } from '../context';

export async function tenantNewCommand(name: string, options: Omit<TenantNewOptions, 'name'>): Promise<void> {
  const { tenant, environments, files, generated, byHand } = await createTenant(projectContext(), { ...options, name });
  console.log(`Wrote ${files.join(', ')}, and ${counted(generated.length, 'generated file')}.`);
  const names = environments.map((environment) => environment.name);
  if (byHand.length > 0) {
    console.log(['\nThese files cannot be changed safely by a program. Add:', ...byHand].join('\n'));
  } else console.log(`${name} is a tenant of ${names.join(', ')}. The stacks have no findings.`);
  if (tenant.database && tenant.database.host === undefined)
    console.log(`The host of ${name}-db is an example. Replace it in ${environments.map(fileOf).join(', ')}.`);
  console.log(`\nDeclare its secrets in ${files[0]}. Then run npx strongroom check --write, and commit the files.`);
  console.log(
    `The stack vault must be applied before tenant-${name}. The pipeline and npx strongroom apply ${names[0]} do both.`,
  );
}
