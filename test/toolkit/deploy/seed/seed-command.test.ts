import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runProgram, SECRET } from '../../../cli/run-program';
import { metadata, type Reply, vaultStub } from '../../../cli/vault-stub';

const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
let stub: Awaited<ReturnType<typeof vaultStub>>;
let reply: (line: string) => Reply;
beforeAll(async () => {
  stub = await vaultStub(({ line }) => reply(line));
});
afterAll(async () => {
  await stub.stop();
  rmSync(folder, { recursive: true, force: true });
});

/** The output must not contain the token or the input. */
const strongroom = (args: string, input = '') =>
  runProgram(
    args.split(' '),
    { CDKTF_OUTDIR: join(folder, 'cdktf.out'), VAULT_ADDR: stub.address, VAULT_TOKEN: `hvs.${SECRET}` },
    input,
  );
const labels = { fields: 'key=asked made=random:32' };
const written = () => stub.requests.filter(({ line }) => !line.startsWith('GET '));

test('seed --dry-run shows what it would ask for and generate, and writes nothing', async () => {
  reply = (line) => (line.includes('kgc/') ? metadata(labels) : metadata(labels, 1));
  const { status, stdout } = await strongroom('seed dev --dry-run');
  expect(stdout).toContain('no value: kgc/api-credentials: seed asks for key, and generates made\n');
  expect(written()).toEqual([]);
  expect(status).toBe(0);
});

test('seed --from-stdin writes nothing if an answer is wrong', async () => {
  reply = () => metadata(labels);
  const { status, stdout, stderr } = await strongroom(
    'seed dev --from-stdin',
    '{"kgc/none":{"key":"known-to-nobody"}}',
  );
  expect(stderr).toContain("Standard input, line 1: no stack declares 'kgc/none'. Nothing was written.");
  expect([status, stdout, written()]).toEqual([1, '', []]);
});

test('seed continues after a refusal, says what the token needs, and exits with 1', async () => {
  reply = (line) => (line.includes('kgc/') ? { status: 403 } : metadata(labels));
  const { status, stdout } = await strongroom('seed dev');
  expect(stdout).toMatch(/kgc\/api-credentials +refused\n/);
  expect(stdout).toMatch(/kgc\/encryption-credentials +refused\n/);
  expect(stdout).toMatch(/ skipped\n/);
  expect(stdout).toContain("refused: the token needs the access that grantSeed gives on 'kgc'");
  expect(status).toBe(1);
});

test('rotation --json prints only JSON, and exits with 1 if a secret is overdue', async () => {
  reply = (line) => metadata({ ...labels, rotation_days: '30' }, line.includes('kgc/metadata/api') ? 31 : 1);
  const { status, stdout } = await strongroom('rotation dev --json');
  const rows: readonly { readonly path: string; readonly state: string }[] = JSON.parse(stdout);
  expect(rows.filter(({ state }) => state === 'overdue').map(({ path }) => path)).toEqual(['kgc/api-credentials']);
  expect(status).toBe(1);
});

test('rotate --secret reads only this secret', async () => {
  reply = () => metadata({ ...labels, rotation_days: '30' }, 1);
  const before = stub.requests.length;
  const { status, stdout } = await strongroom('rotate dev --secret kgc/api-credentials');
  expect([status, stdout]).toEqual([0, expect.stringContaining('1 secret, 1 fresh')]);
  const lines = stub.requests.slice(before).map(({ line }) => line);
  expect(lines.filter((line) => line.includes('/metadata/'))).toEqual(['GET kgc/metadata/api-credentials']);
});

test('seed --secret takes a .env file, and says when it has not used the values', async () => {
  const seed = async (days: number | undefined, flags = '') => {
    reply = (line) => (line.startsWith('GET') ? metadata({ fields: 'key=asked' }, days) : {});
    const before = written().length;
    const { stdout } = await strongroom(`seed dev --secret kgc/api-credentials --from-stdin${flags}`, `KEY=${SECRET}`);
    return {
      stdout,
      sent: written()
        .slice(before)
        .map(({ line, body }) => [line, body.data]),
    };
  };
  expect((await seed(undefined)).sent).toEqual([['POST kgc/data/api-credentials', { key: SECRET }]]);
  expect(await seed(1)).toEqual({ stdout: expect.stringContaining('given values were not written'), sent: [] });
  expect((await seed(1, ' --replace')).sent).toEqual([['PATCH kgc/data/api-credentials', { key: SECRET }]]);
});

test('seed refuses too much input before it asks Vault', async () => {
  const before = stub.requests.length;
  const { status, stderr } = await strongroom('seed dev --from-stdin', 'a'.repeat(3 * 2 ** 20));
  expect([status, stub.requests.length]).toEqual([1, before]);
  expect(stderr).toContain('Standard input is larger than 2 MiB');
});
