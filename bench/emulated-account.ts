import { createHash, randomUUID } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { listen } from '../region/listen';

/** STS, and a versioned S3 for states and saved plans, in memory. It takes no time, unlike moto. */
export async function emulatedAccount(account: string) {
  /** By `/<bucket>/<key>`. */
  const objects = new Map<string, { readonly body: Buffer; readonly version: string }>();
  /** Requests that get "access denied", such as `PUT /<bucket>/<key>`. */
  const denied = new Set<string>();
  const put = (path: string, body: string | Buffer) =>
    objects.set(path, { body: Buffer.from(body), version: randomUUID() });
  const { server, url, stop } = await listen();
  server.on('request', async (request, response) => {
    const body = await buffer(request);
    const { pathname, searchParams } = new URL(request.url!, url);
    const answer = (status: number, text = '') => void response.writeHead(status).end(text);
    const identity = `<Account>${account}</Account><Arn>arn:aws:sts::${account}:assumed-role/ci/job</Arn>`;
    if (denied.has(`${request.method} ${pathname}`)) return answer(403, '<Error><Code>AccessDenied</Code></Error>');
    if (request.method === 'POST')
      return answer(200, `<R><GetCallerIdentityResult>${identity}</GetCallerIdentityResult></R>`);
    if (searchParams.has('list-type')) {
      const bucket = `/${pathname.split('/')[1]}/`;
      const contents = [...objects.keys()]
        .filter((path) => path.startsWith(bucket + (searchParams.get('prefix') ?? '')))
        .map((path) => `<Contents><Key>${path.slice(bucket.length)}</Key></Contents>`);
      return answer(200, `<ListBucketResult>${contents.join('')}</ListBucketResult>`);
    }
    if (request.method === 'PUT') put(pathname, body);
    if (request.method === 'DELETE') objects.delete(pathname);
    if (request.method === 'PUT' || request.method === 'DELETE') return answer(200);
    const object = objects.get(pathname);
    if (!object) return answer(404, '<Error><Code>NoSuchKey</Code></Error>');
    const etag = `"${createHash('md5').update(object.body).digest('hex')}"`;
    response.writeHead(200, { 'content-length': object.body.length, etag, 'x-amz-version-id': object.version });
    response.end(object.body);
  });
  const variables = {
    ...{ AWS_ENDPOINT_URL: url, AWS_EC2_METADATA_DISABLED: 'true' },
    ...{ AWS_ACCESS_KEY_ID: 'emulated', AWS_SECRET_ACCESS_KEY: 'emulated' },
  };
  return { url, variables, objects, denied, put, stop };
}
