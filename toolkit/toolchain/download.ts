import { createHash } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../../constructs/user-error';
import { request } from '../clients/web';
import type { Status } from '../io';
import { setting } from '../machine';
import { platform, type Release } from './releases';

/** Downloads a program from its publisher into `<folder>/bin`. @throws UserError before it unpacks a file with another checksum. */
export async function download({ name, version, checksums }: Release, folder: string, status: Status): Promise<void> {
  const expected = checksums[platform];
  if (!expected) throw new UserError(`no checksum is pinned for ${platform}`);
  const server = (setting('STRONGROOM_RELEASES_URL') ?? 'https://releases.hashicorp.com').replace(/\/+$/, '');
  // The value can have a password, so the message does not show it.
  if (!/^https?:\/\/[^@]+$/.test(server))
    throw new UserError(
      'STRONGROOM_RELEASES_URL is not valid. Write it as https://mirror.example.org, without a login',
    );
  const file = `${name}_${version}_${platform}.zip`;
  const zip = await readUrl(`${server}/${name}/${version}/${file}`, (size) => status(`Downloading ${file}: ${size}`));
  const actual = createHash('sha256').update(zip).digest('hex');
  if (actual !== expected) throw new UserError(`${file} has the checksum ${actual}, but ${expected} is pinned`);
  status(`Unpacking ${file}`);
  const { unzipSync } = await import('fflate');
  mkdirSync(join(folder, 'bin'));
  writeFileSync(join(folder, 'bin', name), unzipSync(zip)[name]!, { mode: 0o755 });
}

async function readUrl(url: string, onSize: (text: string) => void): Promise<Buffer> {
  // The download can take long, but a server that does not answer must fail within seconds.
  await request(url, { method: 'HEAD', seconds: 5 }).catch(({ cause, name }) => {
    throw new UserError(`${new URL(url).host} does not answer (${cause?.code ?? name})`);
  });
  const { ok, status, headers, body } = await request(url, { seconds: 3600 });
  if (!ok || !body) throw new UserError(`${url} returns the status ${status}`);
  const inMiB = (bytes: number) => Math.ceil(bytes / 2 ** 20);
  const total = Number(headers.get('content-length'));
  const chunks: Uint8Array[] = [];
  let received = 0;
  for await (const chunk of body) {
    chunks.push(chunk);
    received += chunk.length;
    onSize(`${inMiB(received)}${total ? ` of ${inMiB(total)}` : ''} MiB`);
  }
  return Buffer.concat(chunks);
}
