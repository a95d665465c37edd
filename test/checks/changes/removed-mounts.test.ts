import { DatabaseSecretBackendRole } from '@cdktf/provider-vault/lib/database-secret-backend-role';
import { policiesOf } from '../../../checks/access/principals';
import { recordOf } from '../../../checks/changes/record';
import { removedMountsAfter } from '../../../checks/changes/removed-mounts';
import { synthesize } from '../../../synth/synthesize';
import { synthesizeShop } from '../../stacks/small-project';
import { config, smallProject } from '../../toolkit/review/check/small-project';

test('CI keeps its rules for a removed mount, until another mount takes the path', async () => {
  const grant = 'key.grantRead(till);';
  const version2 = "new KvEngine(this, 'old', { path: 'old/kv' });";
  const version1 =
    "new (require('@cdktf/provider-vault/lib/mount').Mount)(this, 'flat', { path: 'old', type: 'kv', lifecycle: { preventDestroy: true } });";
  const project = smallProject().replace(config, grant, grant + version2);
  const check = async (...args: string[]) => expect(await project.run('check', ...args)).toMatchObject({ status: 0 });
  const covering = () =>
    project.inside('.', () =>
      [...policiesOf(synthesize().stacks).values()]
        .filter(({ rules }) => rules.some(({ path }) => path.startsWith('old/')))
        .map(({ name }) => name)
        .sort(),
    );
  await check('--write');

  project.replace(config, version2, '');
  await check('--write', '--approve', 'tenant-shop/shop/old');
  await check();
  expect(JSON.parse(project.read('addresses.json')).removedMounts).toEqual({ qa: { 'old/kv': 'kv-v2' } });
  expect(await covering()).toEqual(['break-glass', 'ci-apply', 'ci-plan']);

  project.replace(config, grant, grant + version1);
  expect(await covering()).toEqual([]);
});

test('the record keeps an engine that no stack declares, when its last resource is removed', () => {
  const withRolesIn = (...backends: string[]) =>
    synthesizeShop((shop) => {
      for (const [index, backend] of backends.entries())
        new DatabaseSecretBackendRole(shop, `role-${index}`, {
          backend,
          name: 'app',
          dbName: 'db',
          creationStatements: [],
        });
    });
  const { environments, stacks } = withRolesIn('kept', 'by/hand');
  expect(removedMountsAfter(recordOf(environments, stacks), withRolesIn('kept').stacks, [])).toEqual({
    qa: { 'by/hand': 'database' },
  });
});
