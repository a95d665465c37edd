import { findGoTool } from '../../../cli/toolchain/go-tool';
import { finish, output } from '../../../cli/toolchain/toolchain';

vi.mock('../../../cli/toolchain/cache', () => ({
  cacheFolder: '/no/cache',
  intoCache: (_: string, fill: (folder: string) => Promise<void>) => fill('/no/cache'),
}));
vi.mock('../../../cli/toolchain/toolchain', () => ({ output: jest.fn(), finish: jest.fn() }));

/** @param has What the programs of this machine print as their version. */
function find(has: Readonly<Record<string, string>>, versionArgument?: string) {
  vi.mocked(output).mockImplementation(async (program) => has[program]);
  const wanted = {
    name: 'vault-previous',
    module: 'github.com/hashicorp/vault',
    packages: 1,
    without: 'no Vault is upgraded',
  };
  return findGoTool({ ...wanted, ...(versionArgument && { versionArgument }) }, () => {});
}

const onPath = { 'vault-previous': 'Vault v9.9.9', go: 'go version go1.26.8' };

test('what PATH has is taken, whatever its version', async () => {
  expect(await find(onPath, 'version')).toMatchObject({ version: '9.9.9', from: 'PATH' });
  expect(finish).not.toHaveBeenCalled();
});

test('where no other version than the pinned one will do, it is built, whatever PATH has', async () => {
  expect(await find(onPath)).toMatchObject({ from: 'cache' });
  expect(finish).toHaveBeenCalled();
});

test('where nothing is built, the sentence names what to install', async () => {
  expect(await find({ 'vault-previous': 'Vault v9.9.9' })).toMatchObject({
    sentence: 'go is not on PATH, so no Vault is upgraded; install it',
  });
  expect(await find({}, 'version')).toMatchObject({
    sentence: 'neither vault-previous nor go is on PATH, so no Vault is upgraded; install one of them',
  });
});
