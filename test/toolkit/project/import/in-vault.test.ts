// Imports the untidy Vault, and applies the tenant with the policies of CI. Each test continues with the state of the one before.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';
import { importCommand } from '../../../../cli/project/import';
import { libraryRoot } from '../../../../config/library';
import { checksumsVariable } from '../../../../synth/provider-checksums';
import { synthesize } from '../../../../synth/synthesize';
import type { SynthesizedStack } from '../../../../synth/synthesized-stack';
import { Terraform } from '../../../../toolkit/clients/terraform';
import type { VaultClient } from '../../../../toolkit/clients/vault';
import { refusePlan } from '../../../../toolkit/deploy/apply/refused-plans';
import { Identity } from '../../../../toolkit/identity';
import { withChangedDraft } from '../../../../toolkit/project/draft';
import { mountPaths, readChosen } from '../../../../toolkit/project/import/read-chosen';
import { connectLive } from '../../../../toolkit/review/live/connection';
import { changedResources } from '../../../../toolkit/review/plan/changed-resource';
import { contentsOf, emptyFolder, linkPackages, printedBy, runNew } from '../../../cli/new-project';
import { runProgram } from '../../../cli/run-program';
import { restoreAfterEach, testUnless } from '../../../conditions';
import { startDevVault, withoutVault } from '../../../servers/dev-vault';
import { untidyPaths } from '../../../servers/untidy/policies';
import { startUntidyVault } from '../../../servers/untidy/vault';
import { addMoreObjects } from './more-objects';

restoreAfterEach();
beforeEach(() => {
  process.env[checksumsVariable] = 'off';
});

const withVault = testUnless(withoutVault);
const withTerraform = testUnless(
  withoutVault ||
    (!process.env['STRONGROOM_PROVIDER_MIRROR'] && 'STRONGROOM_PROVIDER_MIRROR is not set') ||
    (spawnSync('terraform', ['-help']).error && 'terraform is not on PATH'),
);

const root = emptyFolder();
const mounts = [
  'shop',
  'teams/billing/',
  'secret',
  'legacy',
  'app-config',
  'transit',
  'pki',
  'db',
  'auth/approle',
  'auth/ci',
];
let vault: Awaited<ReturnType<typeof startUntidyVault>>;
let stacks: readonly SynthesizedStack[];
const stack = (part: string) => stacks.find((one) => one.part === part)!;

afterAll(async () => {
  await vault?.stop();
  rmSync(root, { recursive: true });
});

async function tokenWith(server: VaultClient, name: string, policy: unknown): Promise<string> {
  await server.expect('PUT', `sys/policies/acl/${name}`, { body: { policy }, seconds: 60 });
  const body = { policies: [name], no_default_policy: true };
  return (await server.expect('POST', 'auth/token/create-orphan', { body, seconds: 60 })).auth.client_token;
}

async function run(token: string, ...args: Parameters<typeof importCommand>): Promise<string> {
  Object.assign(process.env, vault.variables, { VAULT_TOKEN: token });
  const before = process.cwd();
  process.chdir(root);
  return printedBy(() => importCommand(...args)).finally(() => process.chdir(before));
}

withVault('after an error, nothing is written', async () => {
  vault = await startUntidyVault();
  await addMoreObjects(vault.root, `${vault.valuePrefix}more`);
  await runNew(root);
  linkPackages(root);
  symlinkSync(join(libraryRoot, 'node_modules/@cdktf'), join(root, 'node_modules/@cdktf'));
  const before = contentsOf(root);
  const { VAULT_TOKEN: token } = vault.variables;
  await expect(run(token, 'shop', ['approle'], {})).rejects.toThrow(
    "has no mount 'approle'. Did you mean auth/approle?",
  );
  expect(contentsOf(root)).toEqual(before);
});

/** Imports with a policy that is too weak, and returns the policy that the command prints. */
async function printedPolicy(weak: string, denied: string, args = mounts): Promise<string> {
  const variables = { ...vault.variables, VAULT_TOKEN: await tokenWith(vault.root, 'weak', weak) };
  const [folder, files] = [process.cwd(), contentsOf(root)];
  process.chdir(root);
  const { status, stdout, stderr } = await runProgram(['import', 'shop', ...args], variables).finally(() =>
    process.chdir(folder),
  );
  expect(stdout).toContain('path "shop/config"');
  expect([status, stderr]).toEqual([1, expect.stringContaining(`The token cannot read ${denied}`)]);
  expect(contentsOf(root)).toEqual(files);
  return stdout;
}

const reading = (...paths: readonly string[]) =>
  paths.map((path) => `path "${path}" { capabilities = ["read"] }`).join('\n');
let neededPolicy: string;

withVault('a weak token gets a policy that reads as much as root does, but no value and no role ID', async () => {
  const readWith = async (token: string) =>
    readChosen(
      await connectLive({ identity: new Identity({ ...vault.variables, VAULT_TOKEN: token }), stacks: [] }),
      mountPaths(mounts),
      true,
      () => {},
    );
  const closed = ['shop/data/checkout/stripe', 'legacy/ftp', 'db/creds/reader', 'auth/approle/role/backup/role-id'];
  neededPolicy = await printedPolicy(reading('sys/mounts', 'sys/auth'), 'auth/approle/role/, auth/aws-eu/role/');
  expect(neededPolicy).not.toMatch(/"(legacy|auth\/\+)\//);
  // This token cannot find out the types of the mounts.
  const general = await printedPolicy(
    reading('cubbyhole/*'),
    'identity/entity/id/, identity/group/id/, sys/auth and 2 more',
  );
  expect(general).toContain('KV version 1');
  for (const policy of [neededPolicy, general]) {
    const token = await tokenWith(vault.root, 'printed', policy);
    expect(await readWith(token)).toEqual(await readWith(vault.variables.VAULT_TOKEN));
    expect(new Set(Object.values(await vault.capabilities(token, closed)).flat())).toEqual(new Set(['deny']));
  }
  await vault.root.expect('DELETE', 'sys/policies/acl/printed', { seconds: 60 });
});

withVault('one denied path stops the import, and --no-secrets needs no rule for secrets', async () => {
  const weak = `${neededPolicy}path "shop/config" { capabilities = ["deny"] }`;
  const policy = await printedPolicy(weak, 'shop/config (permission denied)', ['shop', '--no-secrets']);
  expect(policy).not.toMatch(/metadata|subkeys|transit/);
  await vault.root.expect('DELETE', 'sys/policies/acl/weak', { seconds: 60 });
});

withVault('the import only reads, and reads no value', async () => {
  const token = await tokenWith(vault.root, 'importer', neededPolicy);
  const log = join(vault.folder, 'audit.log');
  await vault.root.expect('PUT', 'sys/audit/file', {
    body: { type: 'file', options: { file_path: log } },
    seconds: 60,
  });
  const printed = await run(token, 'shop', mounts, {});
  const requests = readFileSync(log, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .filter(({ auth }) => auth?.policies?.includes('importer'))
    .map(({ request }) => `${request.operation} ${request.path}`);
  await vault.root.expect('DELETE', 'sys/audit/file', { seconds: 60 });
  expect(requests).toContain('read shop/subkeys/checkout/stripe');
  expect(requests.filter((one) => !/^(read|list) /.test(one) || /\/data\/| legacy\/|role-id/.test(one))).toEqual([]);
  expect(JSON.stringify([printed, contentsOf(root)])).not.toContain(vault.valuePrefix);

  const stable = (text: string) =>
    text
      .replace(vault.root.address, '<address>')
      .replace(/\d{4}-\d\d-\d\d/g, '<date>')
      .replace(/issuers\/[\w-]+/, 'issuers/<id>');
  const files = contentsOf(root);
  const written = ['index', 'existing', 'waivers'].map((name) => files[`tenants/shop/${name}.ts`]);
  const text = stable([printed, '', ...written].join('\n'));
  const expected = join(__dirname, 'imported.txt');
  if (process.env['STRONGROOM_WRITE_EXAMPLES']) writeFileSync(expected, text);
  expect(text).toBe(readFileSync(expected, 'utf8'));
  stacks = withChangedDraft(root, new Map(), (project) => {
    const synthesis = synthesize({ project });
    expect(synthesis.warnings).toEqual([]);
    return synthesis.stacks;
  });
});

withVault('the tenant is formatted, and has no type errors', () => {
  const files = ['index', 'existing', 'waivers'].map((name) => join(root, `tenants/shop/${name}.ts`));
  for (const input of files.map((file) => readFileSync(file, 'utf8'))) {
    const args = ['check', '--write', '--linter-enabled=false', '--stdin-file-path=tenants/shop.ts'];
    expect(execFileSync('node_modules/.bin/biome', args, { input, encoding: 'utf8' })).toBe(input);
  }
  const { config } = ts.readConfigFile('tsconfig.json', ts.sys.readFile);
  const { options } = ts.parseJsonConfigFileContent({ ...config, include: ['index.ts'] }, ts.sys, libraryRoot);
  const program = ts.createProgram(files, { ...options, noUnusedLocals: true });
  const errors = files.flatMap((file) => program.getSemanticDiagnostics(program.getSourceFile(file)));
  expect(errors.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'))).toEqual([]);
});

/** Returns Terraform for the tenant, with a local state and the policies that the project gives to CI. */
async function deploymentTo(server: VaultClient, folder: string, more: object = {}) {
  const place = { name: 'dev-tenant-shop', directory: join(root, folder) };
  const { terraform: block, ...json } = stack('tenant-shop').json;
  const { backend: _, ...terraform } = block as { backend: unknown };
  mkdirSync(place.directory);
  writeFileSync(join(place.directory, 'cdk.tf.json'), JSON.stringify({ ...json, terraform, ...more }));
  const as = async (name: string) => {
    const { policy } = stack('vault')
      .resources('vault_policy')
      .find(({ config }) => config['name'] === name)!.config;
    const variables = {
      VAULT_TOKEN: await tokenWith(server, name, policy),
      TF_VAR_vault_address: server.address,
      GOGC: '400',
    };
    return new Terraform(variables, place.directory);
  };
  const [planner, applier] = [await as('ci-plan'), await as('ci-apply')];
  await planner.init(place);
  return { plan: () => planner.plan(place), apply: () => applier.apply(place) };
}

/** Returns what each identity can do, and everything that Vault has about the adopted objects. */
async function everything() {
  const read = async (path: string) => (await vault.root.expect('GET', path, { seconds: 60 })).data;
  const paths = [
    ...untidyPaths,
    'app-config/data/flags',
    'app-config/data/${team}/a',
    'pki/issue/web',
    'transit/sign/signing',
  ];
  const found: Record<string, unknown> = {};
  for (const { name, logIn } of vault.identities) found[name] = await vault.capabilities((await logIn()).token, paths);
  const reports = await vault.root.expect('POST', 'auth/token/create', {
    body: { policies: ['reports'] },
    seconds: 60,
  });
  found['reports'] = await vault.capabilities(reports.auth.client_token, paths);
  const adopted = stack('tenant-shop')
    .allResources()
    .map((one) => stack('tenant-shop').identityOf(one)!.id);
  for (const path of adopted.filter((one) => !one.startsWith('sys/policies/'))) {
    const data = await read(path);
    if (path.includes('/metadata/')) {
      const { fields: _, ...labels } = data.custom_metadata ?? {};
      const { data: values } = await read(path.replace('/metadata/', '/data/'));
      Object.assign(data, { values, custom_metadata: labels, updated_time: undefined });
    }
    if (path.startsWith('auth/approle/role/')) Object.assign(data, await read(`${path}/role-id`));
    found[path] = data;
  }
  return found;
}

let deployment: Awaited<ReturnType<typeof deploymentTo>>;

withTerraform('an apply refuses to undo what has changed in Vault since the import', async () => {
  deployment = await deploymentTo(vault.root, 'first');
  const write = (path: string, body: object) => vault.root.expect('POST', path, { body, seconds: 60 });
  const { policy } = (await vault.root.expect('GET', 'sys/policies/acl/billing')).data;
  await write('sys/policies/acl/billing', { policy: 'path "teams/billing/*" { capabilities = ["deny"] }' });
  await write('auth/approle/role/shop-deploy', { token_ttl: '5m' });
  await write('shop/metadata/checkout/stripe', { max_versions: 50 });
  const refusal = await refusePlan(stack('tenant-shop'), await deployment.plan(), [], () => vault.root).catch(
    (error) => error,
  );
  expect(refusal?.message.match(/: the .*, and an/g).sort()).toEqual([
    ": the object 'shop/metadata/checkout/stripe' differs from shop/shop-kv/checkout--stripe/Metadata in max_versions, and an",
    ": the policy 'billing' differs from shop/billing/Policy in its rules, and an",
    ": the role 'shop-deploy' of 'approle' differs from shop/approle-shop-deploy in token_ttl, and an",
  ]);
  await write('sys/policies/acl/billing', { policy });
  await write('auth/approle/role/shop-deploy', { token_ttl: '20m' });
  await write('shop/metadata/checkout/stripe', { max_versions: 5 });
});

withTerraform("the first apply changes nobody's access and no value, and the second plan is empty", async () => {
  const before = await everything();
  const plan = await deployment.plan();
  await refusePlan(stack('tenant-shop'), plan, [], () => vault.root);
  const notImported = changedResources(stack('tenant-shop'), plan).filter(
    ({ action, also }) => action !== 'import' && !(action === 'update' && also === 'import'),
  );
  expect(notImported).toEqual([]);
  await deployment.apply();
  expect(await everything()).toEqual(before);
  expect(before['reports']).toMatchObject({ 'app-config/data/${team}/a': ['read'] });
  expect(changedResources(stack('tenant-shop'), await deployment.plan())).toEqual([]);

  // The provider has its own spelling of this mount.
  await vault.root.expect('POST', 'teams/billing/config', { body: { max_versions: 3 }, seconds: 60 });
  await deployment.apply();
  expect((await vault.root.expect('GET', 'teams/billing/config')).data.max_versions).toBe(0);
});

withTerraform('in a Vault without these objects, the tenant creates them', async () => {
  const other = await startDevVault();
  try {
    await other.root.expect('DELETE', 'sys/mounts/secret', { seconds: 60 });
    for (const [path, type] of Object.entries({
      ci: 'jwt',
      'k8s/prod': 'kubernetes',
      userpass: 'userpass',
      'aws-eu': 'aws',
    }))
      await other.root.expect('POST', `sys/auth/${path}`, { body: { type }, seconds: 60 });
    const { resource } = structuredClone(stack('tenant-shop').json) as { resource: Record<string, unknown> };
    // A new key has only version 1.
    delete resource['vault_transit_secret_backend_key'];
    await (await deploymentTo(other.root, 'second', { import: undefined, resource })).apply();
    const { accessor } = (await other.root.expect('GET', 'sys/auth/userpass')).data;
    expect((await other.root.expect('GET', 'sys/policies/acl/personal')).data.policy).toContain(accessor);
    const role = async (server: VaultClient) => ({
      ...(await server.expect('GET', 'pki/roles/devices')).data,
      signature_bits: 'of the key',
    });
    expect(await role(other.root)).toEqual(await role(vault.root));
  } finally {
    await other.stop();
  }
});
