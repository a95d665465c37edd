import { encodedPath, type VaultClient } from '../clients/vault';
import { startAnswering } from './servers/loopback';

export interface ServiceAccount {
  readonly namespace: string;
  readonly name: string;
}

/**
 * Adds a service account to the metadata of an entity alias, for templates in policies. Only a login can set that metadata, so this logs
 * in once, with a stand-in for the token review of Kubernetes.
 *
 * @param mount Path of a Kubernetes auth method, with `auth/`.
 */
export async function recordServiceAccount(
  root: VaultClient,
  mount: string,
  alias: string,
  { namespace, name }: ServiceAccount,
): Promise<void> {
  const role = 'strongroom-dev';
  const username = `system:serviceaccount:${namespace}:${name}`;
  const review = { status: { authenticated: true, audiences: [role], user: { username, uid: alias } } };
  const claims = {
    sub: username,
    aud: [role],
    iat: 1,
    exp: 2 ** 32,
    'kubernetes.io': { namespace, serviceaccount: { name, uid: alias } },
  };
  // Vault leaves the signature to the token review.
  const jwt = [{ alg: 'RS256' }, claims, 'unsigned']
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.');
  const path = encodedPath(mount);
  const before = (await root.call('GET', `${path}/config`)).body.data;
  const reviewer = await startAnswering(201, JSON.stringify(review));
  try {
    await root.expect('POST', `${path}/config`, {
      body: { kubernetes_host: reviewer.url, disable_local_ca_jwt: true },
    });
    const bound = { bound_service_account_names: '*', bound_service_account_namespaces: '*', audience: role };
    await root.expect('POST', `${path}/role/${role}`, { body: bound });
    await root.expect('POST', `${path}/login`, { body: { role, jwt } });
    await root.expect('DELETE', `${path}/role/${role}`);
    if (before) await root.expect('POST', `${path}/config`, { body: before });
  } finally {
    reviewer.stop();
  }
}
