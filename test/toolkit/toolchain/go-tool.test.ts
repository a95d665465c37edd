import { existsSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { findGoTool } from '../../../toolkit/toolchain/go-tool';
import { restoreAfterEach } from '../../conditions';

restoreAfterEach();

/** @param has What the programs of this machine print as their version. Its `go` fails to build, so nothing enters the cache. */
async function find(has: Readonly<Record<string, string>>, versionArgument?: string) {
  const folder = mkdtempSync(join(tmpdir(), 'programs-'));
  const log = join(folder, 'builds');
  for (const [program, version] of Object.entries(has)) {
    const script = `#!/bin/sh\nif [ "$1" = build ]; then echo "$*" > ${log}; exit 1; fi\necho '${version}'\n`;
    writeFileSync(join(folder, program), script, { mode: 0o755 });
  }
  process.env['PATH'] = folder;
  const wanted = {
    name: 'old-etcd',
    source: join(__dirname, '../../../region/pins/etcd'),
    module: 'go.etcd.io/etcd/server/v3',
    packages: 1,
    without: 'no API server is started',
  };
  const tool = await findGoTool({ ...wanted, ...(versionArgument && { versionArgument }) }, () => {});
  return { tool, build: existsSync(log) ? readFileSync(log, 'utf8') : undefined };
}

const onPath = { 'old-etcd': 'etcd Version: 9.9.9', go: 'go version go1.26.8' };

test('what PATH has is taken, whatever its version', async () => {
  expect(await find(onPath, 'version')).toMatchObject({ tool: { version: '9.9.9', from: 'PATH' }, build: undefined });
});

test('where no other version than the pinned one will do, it is built, whatever PATH has', async () => {
  const { tool, build } = await find(onPath);
  expect(build).toMatch(/^build -C .*pins\/etcd .* go.etcd.io\/etcd\/server\/v3$/m);
  expect(tool).toMatchObject({ sentence: expect.stringContaining('old-etcd could not be built') });
});

test('where nothing is built, the sentence names what to install', async () => {
  expect((await find({ 'old-etcd': 'etcd Version: 9.9.9' })).tool).toMatchObject({
    sentence: 'go is not on PATH, so no API server is started; install it',
  });
  expect((await find({}, 'version')).tool).toMatchObject({
    sentence: 'neither old-etcd nor go is on PATH, so no API server is started; install one of them',
  });
});
