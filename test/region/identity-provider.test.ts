import { createPublicKey, verify } from 'node:crypto';
import { IdentityProvider } from '../../region/identity-provider';

let issuer: IdentityProvider;
beforeAll(async () => {
  issuer = await IdentityProvider.start();
});
afterAll(() => issuer.stop());

const decode = (part: string) => JSON.parse(Buffer.from(part, 'base64url').toString());

test('its tokens verify with the published key', async () => {
  const read = async (path: string) =>
    (await (await fetch(`${issuer.url}${path}`)).json()) as { keys: [import('node:crypto').JsonWebKey] };
  const [key] = (await read('/keys')).keys;
  expect(key).not.toHaveProperty('d');
  const [header, payload, signature] = issuer.token({ sub: 'job' }).split('.');
  expect(decode(payload!)).toMatchObject({ iss: issuer.url, sub: 'job' });
  const signed = Buffer.from(`${header}.${payload}`);
  const publicKey = createPublicKey({ key, format: 'jwk' });
  expect(verify('sha256', signed, publicKey, Buffer.from(signature!, 'base64url'))).toBe(true);
});

test('only the client can exchange the code of a login', async () => {
  const code = issuer.logIn(`${issuer.url}/authorize?nonce=n&state=s`, 'admin', ['vault-admin']).get('code')!;
  const exchange = async (client_secret: string) => {
    const body = new URLSearchParams({ client_id: 'vault', client_secret, code });
    return (await (await fetch(`${issuer.url}/token`, { method: 'POST', body })).json()) as { id_token?: string };
  };
  expect(await exchange('wrong')).toEqual({});
  const { id_token = '' } = await exchange(issuer.client.secret);
  expect(decode(id_token.split('.')[1]!)).toMatchObject({ sub: 'admin', groups: ['vault-admin'], nonce: 'n' });
});
