import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { loginsOf } from '../../../checks/access/logins';
import { ownMounts } from '../../../checks/guardrails/rules/own-mounts';
import { ownPolicies } from '../../../checks/guardrails/rules/own-policies';
import { providers } from '../../../config/versions';
import { createsMount, vaultResources } from '../../../constructs/vault/internal/kinds/lookup';
import { testUnless } from '../../conditions';
import { findings, resource, stackOf } from '../guardrails/findings';
import { dedicatedMounts } from '../mount-resources';

const mirror = process.env['STRONGROOM_PROVIDER_MIRROR'];
const withProvider = testUnless(
  (!mirror && 'there is no mirror of providers') ||
    (spawnSync('terraform', ['-help']).error && 'terraform is not installed'),
);

type Schemas = Readonly<Record<string, { readonly block: { readonly attributes: Record<string, Attribute> } }>>;
interface Attribute {
  readonly required?: boolean;
  readonly optional?: boolean;
}

/** Returns the names of the arguments of each resource type. */
function argumentsByType(): ReadonlyMap<string, readonly string[]> {
  const cwd = mkdtempSync(join(tmpdir(), 'vault-types-'));
  try {
    const vault = { source: 'hashicorp/vault', version: providers.vault };
    writeFileSync(join(cwd, 'main.tf.json'), JSON.stringify({ terraform: { required_providers: { vault } } }));
    const options = {
      cwd,
      encoding: 'utf8',
      maxBuffer: 2 ** 26,
      env: { ...process.env, CHECKPOINT_DISABLE: '1' },
    } as const;
    execFileSync('terraform', ['init', '-input=false', `-plugin-dir=${mirror}`], options);
    const output = JSON.parse(execFileSync('terraform', ['providers', 'schema', '-json'], options));
    const [{ resource_schemas: schemas }] = Object.values(output.provider_schemas) as [{ resource_schemas: Schemas }];
    return new Map(
      Object.entries(schemas).map(([type, { block }]) => [
        type,
        Object.entries(block.attributes).flatMap(([name, one]) => (one.required || one.optional ? name : [])),
      ]),
    );
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

withProvider('every resource type of the Vault provider is classified, and no policy of a token is missed', () => {
  const schema = argumentsByType();
  expect([...vaultResources.keys()].sort()).toEqual([...schema.keys()].sort());
  const wrong = [...vaultResources].filter(([type, { argument }]) => argument && !schema.get(type)!.includes(argument));
  expect(wrong).toEqual([]);
  expect([...vaultResources].filter(([type, { name }]) => name && !schema.get(type)!.includes(name))).toEqual([]);

  // Only a resource that creates a mount can move it, or seal-wrap it.
  const mounting = [...schema.keys()].filter((type) =>
    schema.get(type)!.some((name) => /^(disable_remount|seal_wrap)$/.test(name)),
  );
  expect(mounting.filter((type) => !createsMount(type))).toEqual([]);
  expect(Object.fromEntries(mounting.map((type) => [type, vaultResources.get(type)!.mountType ?? 'any']))).toEqual({
    vault_mount: 'any',
    vault_auth_backend: 'any',
    ...Object.fromEntries(dedicatedMounts.map(({ resource, type }) => [resource, type])),
  });

  const giving = [...schema].flatMap(([type, names]) =>
    names
      .filter((name) => /^(token_|allowed_)?policies$/.test(name) && !type.includes('_secret_'))
      .map((name) => ({ type, json: resource(type, { [name]: ['ci-apply'] }) })),
  );
  expect(giving.length).toBeGreaterThan(25);
  expect(giving.filter(({ json }) => findings(ownPolicies, json, 'tenant-shop').length === 0)).toEqual([]);
  const inModel = giving.filter(({ json }) =>
    loginsOf([stackOf(json)]).some(({ policies }) => policies.includes('ci-apply')),
  );
  const missing = giving.filter((one) => !inModel.includes(one)).map(({ type }) => type);
  // These create a token or a tag once, and are no login.
  expect(missing).toEqual(['vault_aws_auth_backend_role_tag', 'vault_token']);
  expect(missing.filter((type) => vaultResources.get(type)!.analysed)).toEqual([]);
});

test('every resource type of the bindings is classified', () => {
  const lib = dirname(dirname(require.resolve('@cdktf/provider-vault/lib/mount')));
  const types = readdirSync(lib, { withFileTypes: true })
    .filter((one) => one.isDirectory() && !/^(data-|provider$)/.test(one.name))
    .map(({ name }) => /tfResourceType = "(\w+)"/.exec(readFileSync(join(lib, name, 'index.d.ts'), 'utf8'))![1]!);
  expect(types.length).toBeGreaterThan(100);
  expect(types.filter((type) => !vaultResources.has(type))).toEqual([]);
});

test("no type writes to another tenant's mount without a finding, and each can write to its own", () => {
  const mounts = { vault_mount: { engine: { path: 'kgc' } }, vault_auth_backend: { method: { path: 'kgc' } } };
  const inMounts = [...vaultResources].filter(
    ([, { place, argument }]) => argument && /^(in engine|in auth method|role)$/.test(place),
  );
  const resources = Object.fromEntries(inMounts.map(([type, { argument }]) => [type, { it: { [argument]: 'kgc' } }]));
  const shop = stackOf({ resource: resources }, 'tenant-shop');
  const found = ownMounts.check(shop, [shop, stackOf({ resource: mounts }, 'tenant-kgc')]);
  expect(found.map(({ fix }) => fix.split('. ')[0]!.replace('auth/', ''))).toEqual(
    inMounts.map(() => "'kgc' belongs to the tenant kgc"),
  );
  expect(findings(ownMounts, { resource: { ...resources, ...mounts } }, 'tenant-kgc')).toEqual([]);
});
