import { join } from 'node:path';
import { libraryRoot } from '../../../config/library';
import { testUnless } from '../../conditions';
import { config, smallProject } from '../review/check/small-project';
import { withoutPrograms } from './project';

const withVault = testUnless(withoutPrograms);
const grant = 'key.grantRead(till);';

/** A project whose tenant `shop` has more code. */
function projectWith(code = '') {
  const app = `node ${join(libraryRoot, 'cli/bin.js')} synth`;
  return smallProject({ 'cdktf.json': JSON.stringify({ app }) })
    .replace(config, 'class Shop', "import * as s from 'strongroom';\nclass Shop")
    .replace(config, grant, grant + code);
}

test('a change outside Vault starts nothing', async () => {
  const project = projectWith().commit().replace(config, 'max: 2', 'max: 3');
  const { status, stdout, stderr } = await project.run('dev', '--base', 'main');
  expect({ status, stdout, stderr }).toEqual({
    status: 0,
    stdout: 'qa: nothing inside Vault has changed.\n',
    stderr: 'Synthesizing main\n',
  });
});

withVault('a rehearsal catches a change that passes check, and that ci-apply cannot apply', async () => {
  const project = projectWith("const keys = new s.TransitEngine(this, 'keys', { path: 'keys' });").commit();
  const cache = "require('@cdktf/provider-vault/lib/transit-secret-cache-config').TransitSecretCacheConfig";
  project.replace(config, grant, `${grant} new (${cache})(this, 'cache', { backend: 'keys', size: 500 });`);
  expect(await project.run('check', '--write')).toMatchObject({ status: 0 });
  const { status, stderr } = await project.run('dev', '--base', 'main');
  expect(stderr).toMatch(/as ci-apply.*keys\/cache-config.*permission denied/s);
  expect(status).toBe(1);
});

withVault('a rehearsal catches a value that Vault does not keep', async () => {
  const endpoint = "require('@cdktf/provider-vault/lib/generic-endpoint').GenericEndpoint";
  const props = `{ path: 'shop/metadata/old', dataJson: '{"delete_version_after":"1h"}', ignoreAbsentFields: true }`;
  const project = projectWith()
    .commit()
    .replace(config, grant, `${grant} new (${endpoint})(this, 'expiry', ${props});`);
  const { status, stderr } = await project.run('dev', '--base', 'main');
  expect(stderr).toMatch(/second plan is not empty.*update shop\/expiry data_json/s);
  expect(status).toBe(1);
});

withVault('a rehearsal performs and lists the steps of break-glass, once they are approved', async () => {
  const mount = "new KvEngine(this, 'old', { path: 'old' });";
  const key = ".key('cards', { type: 'aes256-gcm96', minDecryptionVersion: 2, rotation: s.Duration.days(30) })";
  const tenant = (name: string, code: string) =>
    `${name}: class extends Construct { constructor(scope) { super(scope, '${name}'); ${code} } }`;
  const others = [
    tenant('bank', `new s.TransitEngine(this, 'keys', { path: 'keys' })${key};`),
    tenant('gone', "new KvEngine(this, 'kv', { path: 'gone' });"),
  ];
  const project = projectWith(mount)
    .replace(config, 'shop: Shop', `shop: Shop, ${others}`)
    .replace(config, "['shop']", "['shop', 'bank', 'gone']");
  expect(await project.run('check', '--write')).toMatchObject({ status: 0 });
  project
    .commit()
    .replace(config, mount, "new s.SshEngine(this, 'ssh', { path: 'new' });")
    .replace(config, key, '')
    .replace(config, ", 'gone']", ']');

  const refused = await project.run('dev', '--base', 'main');
  expect(refused.stderr).toMatch(/Nothing was rehearsed.*vault secrets disable old/s);
  expect(await project.run(.../check --write --approve .*/.exec(refused.stderr)![0].split(' '))).toMatchObject({
    status: 0,
  });
  const { status, stdout, stderr } = await project.run('dev', '--base', 'main');
  expect(stderr).toMatch(/as ci-plan.*qa-tenant-shop: no changes/s);
  expect(stdout).toContain('vault secrets disable old');
  expect(stdout).toMatch(
    /vault write keys\/keys\/cards\/config deletion_allowed=true\s+npx strongroom apply qa tenant-bank/,
  );
  expect(stdout).toContain('npx strongroom destroy qa tenant-gone');
  expect(status).toBe(0);
});

withVault('a rehearsal replaces mounts where no approval is needed, and lists those that it left out', async () => {
  const raw =
    "new (require('@cdktf/provider-vault/lib/mount').Mount)(this, 'raw', { path: 'raw', type: 'consul', lifecycle: { preventDestroy: true } });";
  const mounts = `new KvEngine(this, 'old', { path: 'old' }); ${raw}`;
  const project = projectWith(mounts);
  expect(await project.run('check', '--write')).toMatchObject({ status: 0 });
  project
    .replace('addresses.json', '"account":', '"undeployable": true, "account":')
    .commit()
    .replace(config, mounts, "new KvEngine(this, 'new', { path: 'new' });");
  const { status, stdout, stderr } = await project.run('dev', '--base', 'main');
  expect(stderr).toMatch(/as ci-plan.*qa-tenant-shop: no changes/s);
  expect(stdout).toMatch(/vault secrets disable old\s+vault secrets disable raw/);
  expect(status).toBe(0);
});
