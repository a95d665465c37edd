// Real Terraform, Vault and its provider. Each test continues with the state of the one before.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { VaultProvider } from '@cdktf/provider-vault/lib/provider';
import { LocalBackend, type TerraformResource, TerraformStack, Testing } from 'cdktf';
import { Construct } from 'constructs';
import { providers } from '../../../config/versions';
import { readdressed } from '../../../constructs/terraform/readdress';
import { useRecord } from '../../../constructs/terraform/stable-addresses';
import { AppRoleAuth } from '../../../constructs/vault/auth/approle-auth';
import { AppRoleLogin } from '../../../constructs/vault/auth/approle-login';
import { Duration } from '../../../constructs/vault/duration';
import { KvEngine } from '../../../constructs/vault/engines/kv-engine';
import { asked } from '../../../constructs/vault/engines/kv-field';
import { Principal } from '../../../constructs/vault/principal';
import { checksumsVariable } from '../../../synth/provider-checksums';
import { SynthesizedStack } from '../../../synth/synthesized-stack';
import { type Plan, Terraform } from '../../../toolkit/clients/terraform';
import { VaultClient } from '../../../toolkit/clients/vault';
import { refusePlan } from '../../../toolkit/deploy/apply/refused-plans';
import { restoreAfterEach, testUnless } from '../../conditions';
import { type DevVault, startDevVault } from '../../servers/dev-vault';

restoreAfterEach();
beforeEach(() => {
  process.env[checksumsVariable] = 'off';
});

const withVault = testUnless(
  (!process.env['STRONGROOM_PROVIDER_MIRROR'] && 'STRONGROOM_PROVIDER_MIRROR is not set') ||
    ['terraform', 'vault'].flatMap((one) => (spawnSync(one, ['-help']).error ? `${one} is not on PATH` : []))[0],
);
const directory = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
const environment = { name: 'qa', account: '', production: false, disposable: false };
const place = { name: 'qa-shop', environment, dependencies: [], directory };
let server: DevVault | undefined;
let vault: VaultClient;
let terraform: Terraform;

afterAll(async () => {
  await server?.stop();
  rmSync(directory, { recursive: true });
});

async function start(): Promise<void> {
  server = await startDevVault();
  vault = server.root;
  terraform = new Terraform(server.variables, directory);
}

interface Shop {
  readonly team?: string;
  readonly path?: string | false;
  readonly principal?: string;
  readonly more?: (stack: TerraformStack) => void;
}

function write({ team = 'one', path = 'shop', principal = 'till', more }: Shop): SynthesizedStack {
  const stack = new TerraformStack(Testing.app({ outdir: directory }), place.name);
  new LocalBackend(stack, { path: 'terraform.tfstate' });
  new VaultProvider(stack, 'vault', { address: vault.address });
  stack.addOverride('terraform.required_providers.vault.version', providers.vault);
  const scope = new Construct(stack, team);
  const till = new Principal(scope, principal);
  till.allowOwnToken();
  if (path) new KvEngine(scope, 'kv', { path }).secret('key', { fields: { key: asked } }).grantRead(till);
  const auth = new AppRoleAuth(scope, 'auth', { path: 'machines' });
  new AppRoleLogin(till, { auth, role: 'till', secretIdTtl: Duration.hours(1), cidrs: ['10.0.0.0/16'] });
  more?.(stack);
  // It runs the aspects.
  Testing.synth(stack);
  const json = stack.toTerraform();
  writeFileSync(join(directory, 'cdk.tf.json'), JSON.stringify(json));
  return new SynthesizedStack(place, json);
}

const changesOf = ({ resource_changes: all = [] }: Plan) =>
  all.filter(({ change }) => change.actions.join() !== 'no-op').map(({ type, change }) => `${change.actions} ${type}`);

withVault('a state with the addresses of CDKTF arrives by a plan that only moves, and that is applied', async () => {
  await start();
  const { json, moves } = write({});
  const { moved: _, ...earlier } = readdressed(json, new Map(moves.blocks.map(({ from, to }) => [to, from])));
  writeFileSync(join(directory, 'cdk.tf.json'), JSON.stringify(earlier));
  await terraform.init(place);
  await terraform.apply(place);
  await vault.expect('POST', 'shop/data/key', { body: { data: { key: 'kept' } } });
  write({});
  const plan = await terraform.plan(place);
  expect([plan.applyable, changesOf(plan)]).toEqual([true, []]);
  await terraform.applyPlanned(place);
});

withVault('after its constructs have moved, a plan is empty', async () => {
  write({ team: 'two' });
  expect((await terraform.plan(place)).applyable).toBe(false);
});

withVault('a renamed policy is created, then given to the role, and only then is the old one deleted', async () => {
  write({ principal: 'checkout' });
  await terraform.apply(place);
  const log = readFileSync(join(directory, 'qa-shop.log'), 'utf8');
  expect(log.slice(log.lastIndexOf('Plan:'))).toMatch(
    /policy\.checkout_\w+: Creation complete.*role\.machines_till_\w+: Modifying.*Modifications complete.*policy\.till_\w+: Destroying/s,
  );
});

withVault('without a record, Terraform refuses another path of a mount', async () => {
  write({ principal: 'checkout', path: 'store' });
  await expect(terraform.apply(place)).rejects.toThrow(/state_rm_this_to_allow_deletion\["sys\/mounts\/shop"\]/);
  expect((await vault.expect('GET', 'shop/data/key')).data.data).toEqual({ key: 'kept' });
});

withVault('an apply does not overwrite a policy that the state lacks, until it is imported', async () => {
  await vault.expect('PUT', 'sys/policies/acl/by-hand', { body: { policy: 'path "a" { capabilities = ["read"] }' } });
  const policyIn = (stack: TerraformStack) => {
    const principal = new Principal(stack, 'by-hand');
    principal.allowOwnToken();
    return principal.node.findChild('Policy') as TerraformResource;
  };
  const check = async (more: Shop['more'] & object) =>
    refusePlan(write({ principal: 'checkout', more }), await terraform.plan(place), [], () => vault);
  await expect(check(policyIn)).rejects.toThrow("call importFrom('by-hand') on that resource.");
  await check((stack) => policyIn(stack).importFrom('by-hand'));
});

withVault('a token that cannot delete a mount is refused. After the steps, the removal needs no deletion', async () => {
  const stack = write({ principal: 'checkout', path: false, more: (one) => useRecord(one) });
  const { auth } = await vault.expect('POST', 'auth/token/create', { body: { policies: ['checkout'] } });
  const limited = () => new VaultClient(vault.address, undefined, auth.client_token);
  const plan = await terraform.plan(place);
  await expect(refusePlan(stack, plan, ['shop/shop'], limited)).rejects.toThrow(
    "your token cannot delete the mount 'shop'",
  );
  const policy = 'path "auth/token/lookup-self" { capabilities = ["read"] }';
  await vault.expect('PUT', 'sys/policies/acl/ci-apply', { body: { policy } });
  const ofCi = await vault.expect('POST', 'auth/token/create', {
    body: { policies: ['ci-apply'], no_default_policy: true },
  });
  const ci = () => new VaultClient(vault.address, undefined, ofCi.auth.client_token);
  await expect(refusePlan(stack, plan, ['shop/shop'], ci)).rejects.toThrow('your token cannot delete');
  await refusePlan(stack, plan, ['shop/shop'], () => vault);
  await vault.expect('DELETE', 'sys/mounts/shop');
  await refusePlan(stack, await terraform.plan(place), [], limited);
  await terraform.applyPlanned(place);
});
