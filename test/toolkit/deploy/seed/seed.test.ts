import { asked, random, text, writtenAt } from '../../../../constructs/vault/engines/kv-field';
import { SynthesizedStack } from '../../../../synth/synthesized-stack';
import { findWaiting, seedWaiting } from '../../../../toolkit/deploy/seed/seed';
import { type Seedable, seedableRoots, seedableSecret } from '../../../../toolkit/deploy/seed/seedables';
import { declaredSecrets } from '../../../../toolkit/operate/secrets/secrets';
import { metadata, type Reply, type Request, subkeys, vaultStub } from '../../../cli/vault-stub';

const mount = (path: string, type = 'kv') => ({ path, type });
const endpoint = (path: string) => ({ path, data_json: '{}' });
const stack = new SynthesizedStack(
  {
    name: 'dev-tenant-shop',
    environment: { name: 'dev', account: '111122223333', disposable: false, production: false },
    dependencies: [],
    directory: '',
  },
  {
    resource: {
      vault_mount: { a: mount('shop'), b: mount('metadata/kv'), c: mount('db', 'database') },
      vault_generic_endpoint: {
        a: endpoint('shop/metadata/pay/stripe'),
        b: endpoint('shop/metadata/api'),
        c: endpoint('metadata/kv/metadata/x'),
        d: endpoint('db/metadata/shop'),
        e: endpoint('sys/config/ui/headers/metadata'),
      },
      vault_jwt_auth_backend: { a: { path: 'oidc', type: 'oidc' }, b: { path: 'github', type: 'jwt' } },
      vault_azure_secret_backend: { a: { path: 'shop/azure' } },
    },
  },
);
const [api, stripe] = [
  { path: 'shop/api', mount: 'shop', name: 'api', stack: stack.name },
  { path: 'shop/pay/stripe', mount: 'shop', name: 'pay/stripe', stack: stack.name },
];
const made = { key: random(64), host: text('db.shop:5432'), created_at: writtenAt };
const now = new Date('2026-02-01T03:17:00Z');

let stub: Awaited<ReturnType<typeof vaultStub>>;
const answering = async (replies: Readonly<Record<string, Reply | ((request: Request) => Reply)>>) => {
  stub = await vaultStub((request) => {
    const reply = replies[request.line];
    return typeof reply === 'function' ? reply(request) : reply;
  });
  return stub.vault;
};
afterEach(async () => stub?.stop());
const asksAnd = (line: string) => stub.requests.filter((request) => request.line === line);

test('a stack declares the secrets whose metadata it writes', () => {
  expect(declaredSecrets([stack]).map(({ path }) => path)).toEqual(['metadata/kv/x', 'shop/api', 'shop/pay/stripe']);
  expect(declaredSecrets([stack]).slice(1)).toEqual([api, stripe]);
});

describe('seeding', () => {
  test('finds the secrets without values, and writes nothing', async () => {
    const vault = await answering({
      'GET shop/metadata/api': metadata({ fields: 'key=random:64' }),
      'GET shop/metadata/pay/stripe': metadata({ fields: 'key=asked' }, 1),
      'GET shop/subkeys/pay/stripe?depth=1': subkeys('key'),
    });
    const { waiting, settled } = await findWaiting(vault, [api, stripe].map(seedableSecret));
    expect(waiting.map(({ path, fields }) => [path, fields])).toEqual([['shop/api', { key: 'random:64' }]]);
    expect(settled).toEqual([{ path: 'shop/pay/stripe', state: 'existed' }]);
    expect(stub.requests.every(({ line }) => line.startsWith('GET '))).toBe(true);
  });

  test.each<[Reply, object]>([
    [{ status: 403 }, { state: 'refused', reason: "the token needs the access that grantSeed gives on 'shop'" }],
    [{ status: 404 }, { state: 'not applied', reason: 'apply dev-tenant-shop first' }],
    [
      { status: 500, error: '1 error:\n\n\t* no' },
      { state: 'failed', reason: 'GET shop/metadata/api: 500 1 error: * no' },
    ],
    [metadata({ fields: 'key=guessed' }), { state: 'failed' }],
    [metadata({ owner: 'x' }), { state: 'failed' }],
  ])('reports %j, and continues with the next secret', async (reply, outcome) => {
    const vault = await answering({
      'GET shop/metadata/api': reply,
      'GET shop/metadata/pay/stripe': metadata({ fields: 'key=random:64' }),
    });
    const { waiting, settled } = await findWaiting(vault, [api, stripe].map(seedableSecret));
    expect(waiting).toHaveLength(1);
    expect(settled).toMatchObject([{ path: 'shop/api', ...outcome }]);
  });

  test('writes generated, fixed and entered values, with check-and-set', async () => {
    const vault = await answering({
      'POST sys/tools/random/64': { data: { random_bytes: 'bWFkZQ==' } },
      'POST shop/data/api': { data: {} },
    });
    const waiting = [{ ...seedableSecret(api), fields: { ...made, api_key: asked } }];
    const outcomes = await seedWaiting(vault, waiting, new Map([['shop/api', { api_key: 'given' }]]), now);
    expect(outcomes).toEqual([{ path: 'shop/api', state: 'seeded' }]);
    expect(asksAnd('POST shop/data/api').map(({ body }) => body)).toEqual([
      {
        options: { cas: 0 },
        data: { key: 'bWFkZQ==', host: 'db.shop:5432', created_at: now.toISOString(), api_key: 'given' },
      },
    ]);
    expect(asksAnd('POST sys/tools/random/64')[0]?.body).toEqual({ format: 'base64' });
  });

  test('skips a secret whose values nobody has entered, and writes no part of it', async () => {
    const vault = await answering({});
    const waiting = [{ ...seedableSecret(api), fields: { ...made, api_key: asked } }];
    const [outcome] = await seedWaiting(vault, waiting, new Map());
    expect(outcome).toMatchObject({ path: 'shop/api', state: 'skipped' });
    expect(stub.requests).toEqual([]);
  });

  test('does not replace values that someone else wrote in the meantime, and continues after a refusal', async () => {
    const vault = await answering({
      'POST shop/data/api': { status: 400, error: 'check-and-set parameter did not match the current version' },
      'POST shop/data/pay/stripe': { status: 403 },
    });
    const fields = { host: text('db.shop') };
    const waiting = [stripe, api].map((secret) => ({ ...seedableSecret(secret), fields }));
    expect((await seedWaiting(vault, waiting, new Map())).map(({ state }) => state)).toEqual(['refused', 'existed']);
  });

  test('adds no field to an overdue secret, whose age would start again', async () => {
    const vault = await answering({
      'GET shop/metadata/api': metadata({ fields: 'key=asked salt=random:16', rotation_days: '30' }, 31),
      'GET shop/subkeys/api?depth=1': subkeys('key'),
    });
    const settled = [{ state: 'incomplete', missing: ['salt'], reason: expect.stringContaining('overdue') }];
    expect(await findWaiting(vault, [seedableSecret(api)])).toMatchObject({ waiting: [], settled });
  });

  test('does not hide a defect', async () => {
    const broken: Seedable = { ...seedableSecret(api), missing: () => Promise.reject(new TypeError('defect')) };
    await expect(findWaiting(await answering({}), [broken])).rejects.toThrow('defect');
  });
});

describe('a configuration with credentials', () => {
  const [client, azure] = seedableRoots([stack]);
  const config = { oidc_discovery_url: 'https://id.example', default_role: 'people', oidc_client_id: '' };

  test('is the OIDC client, or the Azure application', () => {
    expect(seedableRoots([stack]).map(({ path }) => path)).toEqual(['auth/oidc/config', 'shop/azure/config']);
  });

  test('is asked for only if it has no credentials yet', async () => {
    const vault = await answering({
      'GET auth/oidc/config': { data: config },
      'GET shop/azure/config': { data: { client_id: 'there' } },
    });
    const { waiting, settled } = await findWaiting(vault, [client!, azure!]);
    expect(waiting.map(({ fields }) => fields)).toEqual([{ oidc_client_id: 'asked', oidc_client_secret: 'asked' }]);
    expect(settled).toEqual([{ path: 'shop/azure/config', state: 'existed' }]);
  });

  test('keeps the other settings of the OIDC auth method, because Vault replaces all of them', async () => {
    const vault = await answering({ 'GET auth/oidc/config': { data: config }, 'POST auth/oidc/config': {} });
    const values = { oidc_client_id: 'strongroom', oidc_client_secret: 'given' };
    expect(await client!.write(vault, values)).toBe(true);
    expect(asksAnd('POST auth/oidc/config')[0]?.body).toEqual({ ...config, ...values });
  });

  test('does not replace credentials that someone else wrote in the meantime', async () => {
    const vault = await answering({ 'GET auth/oidc/config': { data: { ...config, oidc_client_id: 'there' } } });
    expect(await client!.write(vault, {})).toBe(false);
    expect(stub.requests).toHaveLength(1);
  });

  test('can have its ID and secret replaced together', async () => {
    const present = { ...config, oidc_client_id: 'wrong' };
    const vault = await answering({ 'GET auth/oidc/config': { data: present }, 'POST auth/oidc/config': {} });
    const values = { oidc_client_id: 'strongroom', oidc_client_secret: 'given' };
    const stored = await client!.stored(vault);
    expect([stored?.together, await stored?.replace(values)]).toEqual([true, true]);
    expect(asksAnd('POST auth/oidc/config')[0]?.body).toEqual({ ...config, ...values });
  });

  test('has the secret of the Azure application rotated at once', async () => {
    const values = { client_id: 'id', client_secret: 'given' };
    const replies = { 'GET shop/azure/config': { data: { client_id: '' } }, 'POST shop/azure/config': {} };
    expect(await azure!.write(await answering({ ...replies, 'POST shop/azure/rotate-root': {} }), values)).toBe(true);
    expect(asksAnd('POST shop/azure/config')[0]?.body).toEqual(values);
    await stub.stop();
    const refusing = await answering({ ...replies, 'POST shop/azure/rotate-root': { status: 500 } });
    await expect(azure!.write(refusing, values)).rejects.toThrow('Run: vault write -f shop/azure/rotate-root');
  });
});
