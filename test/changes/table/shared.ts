import type { Construct } from 'constructs';
import * as s from '../../../index';
import type { Addresses } from '../lab/addresses';

export const { minutes, hours, days } = s.Duration;
export const aiaAddress = 'http://pki.shop.internal';
export const acme = { address: 'https://vault.shop.internal:8200' };

/** Returns the props that PostgreSQL, MySQL and MongoDB have in common. */
export function account(scope: Construct, name: string, host: string, version = 1) {
  const variable = name.replaceAll('-', '_');
  const bootstrapPassword = new s.SecretSource(scope, `${variable}_password`, {
    description: 'First password',
    version,
  });
  return { host, username: `${variable}_own`, bootstrapPassword };
}

/** Engines and auth methods that hold the objects of several rows. Each is declared at its first use. */
export function sharedIn(scope: Construct, at: Addresses) {
  const once = <T>(make: () => T) => {
    let made: T | undefined;
    return () => (made ??= make());
  };
  const db = once(() => new s.DatabaseEngine(scope, 'db', { path: 'shop/db', maxTtl: hours(24) }));
  const connection = (name: string) =>
    once(() => new s.PostgresConnection(db(), name, { ...account(scope, name, at.host), database: 'postgres' }));
  const root = once(
    () =>
      new s.PkiRoot(scope, 'root', {
        path: 'shop/root',
        aiaAddress,
        name: 'root',
        commonName: 'Root',
        ttl: days(3650),
      }),
  );
  const pki = once(() => {
    const generations = [{ name: 'first', commonName: 'Services', ttl: days(730) }];
    const mount = new s.PkiIntermediate(scope, 'pki', {
      path: 'shop/pki',
      root: root(),
      generations,
      default: 'first',
      acme,
    });
    mount.role('acme', { usage: 'server', names: ['www.shop.internal'], ttl: days(1), acme: true });
    return mount;
  });
  return {
    db,
    root,
    pki,
    main: connection('main'),
    other: connection('other'),
    kv: once(() => new s.KvEngine(scope, 'kv', { path: 'shop/kv' })),
    transit: once(() => new s.TransitEngine(scope, 'transit', { path: 'transit' })),
    ssh: once(() => new s.SshEngine(scope, 'ssh', { path: 'shop/ssh' })),
    awsEngine: once(() => new s.AwsEngine(scope, 'aws-engine', { path: 'shop/aws', region: 'eu-central-1' })),
    kubernetes: once(() => new s.KubernetesAuth(scope, 'kubernetes')),
    secondCluster: once(() => new s.KubernetesAuth(scope, 'second', { path: 'shop/second' })),
    thirdCluster: once(() => new s.KubernetesAuth(scope, 'third', { path: 'third' })),
    approle: once(() => new s.AppRoleAuth(scope, 'approle', { path: 'shop/approle' })),
    aws: once(() => new s.AwsAuth(scope, 'aws', { path: 'aws', region: 'eu-central-1', serverId: 'shop' })),
    jwt: once(() => new s.JwtAuth(scope, 'jwt', { path: 'jwt', discoveryUrl: 'https://ci.shop.test' })),
    oidc: once(() => new s.OidcAuth(scope, 'oidc', { discoveryUrl: 'https://login.shop.test' })),
    github: once(
      () =>
        new s.GithubAuth(scope, 'github', {
          path: 'github',
          organization: 'shop',
          organizationId: 1,
          cidrs: ['10.0.0.0/8'],
        }),
    ),
  };
}

export type Shared = ReturnType<typeof sharedIn>;

/** Rows of the props that mounts have in common. */
export const mountProps = { description: ['Größe', 'Shop'], keepTuning: [true, false] } as const;
