import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { issue } from '../../../region/authority';
import { listen } from '../../../region/listen';
import { regionFolder } from '../../../region/namespaces';
import { setAddress } from '../../../region/network';
import { gitServer } from './settings';

const folder = join(regionFolder, 'repository');
const git = (args: readonly string[], input = Buffer.alloc(0)) =>
  execFileSync('git', args, { cwd: folder, input, stdio: 'pipe' });

/** Commits files, by path. */
export function push(files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  git(['init', '--initial-branch=main']);
  git(['add', '.']);
  git(['-c', 'user.name=e2e', '-c', 'user.email=e2e@example.org', 'commit', '--message=Change']);
}

/** Serves the repository to one user. @see https://git-scm.com/docs/http-protocol#_smart_clients */
export async function serveRepository(user: string, password: string): Promise<void> {
  setAddress(gitServer, 'add');
  const { server } = await listen({ address: gitServer, tls: issue('git', [gitServer]) });
  server.on('request', async (request, response) => {
    if (request.headers.authorization !== `Basic ${btoa(`${user}:${password}`)}`) {
      return response.writeHead(401, { 'www-authenticate': 'Basic' }).end();
    }
    const lists = request.method === 'GET';
    response.writeHead(200, { 'content-type': `application/x-git-upload-pack-${lists ? 'advertisement' : 'result'}` });
    if (lists) response.write('001e# service=git-upload-pack\n0000');
    return response.end(
      git(['upload-pack', '--stateless-rpc', ...(lists ? ['--advertise-refs'] : []), '.'], await buffer(request)),
    );
  });
}
