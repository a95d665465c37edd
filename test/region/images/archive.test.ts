import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeArchive } from '../../../region/images/archive';

const work = mkdtempSync(join(tmpdir(), 'archive-'));
afterAll(() => rmSync(work, { recursive: true }));

const read = (archive: string, file: string) =>
  execFileSync('tar', ['--extract', '--to-stdout', '--file', archive, file]);
const sha256 = (content: Buffer) => createHash('sha256').update(content).digest('hex');

test('an archive names its image, and verifies its contents by digest', async () => {
  const root = join(work, 'root');
  mkdirSync(join(root, 'bin'), { recursive: true });
  writeFileSync(join(root, 'bin/app'), '#!/bin/sh\n', { mode: 0o755 });
  const config = { Entrypoint: ['/bin/app'], User: '100:1000' } as const;
  const archive = await writeArchive({ name: 'docker.io/acme/app:1', folders: ['/data'], config }, root, work);

  const [manifest] = JSON.parse(read(archive, 'manifest.json').toString());
  expect(manifest).toMatchObject({ RepoTags: ['docker.io/acme/app:1'], Layers: ['layer.tar'] });
  const image = read(archive, manifest.Config);
  expect(manifest.Config).toBe(`${sha256(image)}.json`);
  const layer = read(archive, 'layer.tar');
  expect(JSON.parse(image.toString())).toMatchObject({ config, rootfs: { diff_ids: [`sha256:${sha256(layer)}`] } });

  const entries = execFileSync('tar', ['--list', '--verbose', '--numeric-owner'], { input: layer }).toString();
  expect(entries).toMatch(/^-rwxr-xr-x 0\/0 .* \.\/bin\/app$/m);
  expect(entries).toMatch(/^drwxr-xr-x 100\/1000 .* \.\/data\/$/m);
});
