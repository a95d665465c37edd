import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withChangedDraft } from '../../../../toolkit/project/draft';
import { waiversSource } from '../../../../toolkit/project/import/tenant-files';
import { configWithWaivers } from '../../../../toolkit/project/import/waivers';
import { emptyFolder, linkPackages, runNew } from '../../../cli/new-project';

const root = emptyFolder();
const file = join(root, 'strongroom.config.ts');
const waiver = {
  rule: 'SR-VAULT-02',
  at: 'dev-tenant-shop',
  reason: 'Imported.',
  owner: 'shop',
  expires: '2099-01-01',
};
let original: string;

beforeAll(async () => {
  await runNew(root);
  linkPackages(root);
  original = readFileSync(file, 'utf8');
});
afterAll(() => rmSync(root, { recursive: true }));

function edited(field: string): string | undefined {
  writeFileSync(file, original.replace('tenants });', `tenants, ${field} });`));
  const project = { ...withChangedDraft(root, new Map(), (draft) => draft), root };
  return configWithWaivers(
    project,
    'web-shop',
    new Map([['tenants/web-shop/waivers.ts', waiversSource('web-shop', [waiver])]]),
    1,
  );
}

test('the waivers of a tenant are added to those that the project has', () => {
  expect(edited(`waivers: [${JSON.stringify(waiver)}]`)).toMatch(/"2099-01-01"\},\s+\.\.\.webShopWaivers/);
});

test.each(['waivers: Array.of()', `...JSON.parse('${JSON.stringify({ waivers: [waiver] })}')`])(
  'a configuration with %s is left to a person',
  (field) => expect(edited(field)).toBeUndefined(),
);
