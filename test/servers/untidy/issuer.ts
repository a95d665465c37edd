import { generateKeyPairSync, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { freePort } from '../port';

/** Signs JWTs, and answers the TokenReview of Kubernetes for those of service accounts. */
export async function startIssuer() {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const accounts = new Map<string, object>();
  const server = createServer(async (request, response) => {
    const { spec } = (await json(request)) as { spec: { token: string; audiences?: readonly string[] } };
    const user = accounts.get(spec.token);
    const status = { authenticated: Boolean(user), user, audiences: spec.audiences };
    response.setHeader('Content-Type', 'application/json').end(JSON.stringify({ status }));
  });
  const port = await freePort();
  await once(server.listen(port, '127.0.0.1'), 'listening');

  const jwt = (claims: object): string => {
    const now = Math.floor(Date.now() / 1000);
    const parts = [
      { alg: 'ES256', typ: 'JWT' },
      { aud: ['vault'], iat: now - 60, nbf: now - 60, exp: now + 3600, ...claims },
    ];
    const signed = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
    const signature = sign('sha256', Buffer.from(signed), { key: privateKey, dsaEncoding: 'ieee-p1363' });
    return `${signed}.${signature.toString('base64url')}`;
  };
  return {
    url: `http://127.0.0.1:${port}`,
    publicKey: String(publicKey.export({ type: 'spki', format: 'pem' })),
    jwt,
    serviceAccountToken: (namespace: string, name: string, audience = 'vault'): string => {
      const [username, uid] = [`system:serviceaccount:${namespace}:${name}`, `uid-of-${namespace}-${name}`];
      const token = jwt({
        aud: [audience],
        sub: username,
        'kubernetes.io': { namespace, serviceaccount: { name, uid } },
      });
      accounts.set(token, { username, uid });
      return token;
    },
    stop: () => server.close().closeAllConnections(),
  };
}
