import { Duration } from '../../../../constructs/vault/duration';
import { PkiIntermediate } from '../../../../constructs/vault/engines/pki-intermediate';
import type { PkiRole, PkiRoleProps } from '../../../../constructs/vault/engines/pki-role';
import { Principal } from '../../../../constructs/vault/principal';
import { type Block, Template } from '../../../template';
import { shopRoot } from './shop-root';

const template = (name: string, props: PkiRoleProps, use: (role: PkiRole) => void = () => {}) =>
  Template.of((stack) => {
    const root = shopRoot(stack);
    const intermediate = new PkiIntermediate(stack, 'int', {
      path: 'shop/pki_int',
      root,
      generations: [
        {
          name: 'int-2026a',
          commonName: 'Shop Intermediate CA',
          ttl: Duration.days(365),
          permittedDnsDomains: ['shop.internal'],
        },
      ],
      default: 'int-2026a',
    });
    use(intermediate.role(name, props));
  });

const role = (props: PkiRoleProps, name = 'web'): Block =>
  template(name, props).resource('vault_pki_secret_backend_role');

const web: PkiRoleProps = { usage: 'server', names: ['web.shop.internal'], ttl: Duration.days(7) };

test('a role with names allows these names and no others', () => {
  expect(role(web)).toMatchObject({
    allowed_domains: ['web.shop.internal'],
    allow_bare_domains: true,
    allow_subdomains: false,
    allow_any_name: false,
    allow_glob_domains: false,
    allow_wildcard_certificates: false,
    allow_localhost: false,
    allow_ip_sans: false,
    require_cn: true,
    issuer_ref: 'int-2026a',
  });
});

test('a role with a domain allows its subdomains, but not the domain', () => {
  const { names: _, ...rest } = web;
  expect(role({ ...rest, subdomainsOf: ['mesh.shop.internal'] })).toMatchObject({
    allowed_domains: ['mesh.shop.internal'],
    allow_bare_domains: false,
    allow_subdomains: true,
    allow_wildcard_certificates: false,
  });
});

test('a role with the same domains in both lists allows them and their subdomains', () => {
  const domains = ['db.shop.internal', 'postgres.shop.internal'];
  expect(role({ ...web, names: domains, subdomainsOf: [...domains].reverse() })).toMatchObject({
    allowed_domains: domains,
    allow_bare_domains: true,
    allow_subdomains: true,
    require_cn: true,
  });
});

test('a certificate can have DNS names and a SPIFFE ID', () => {
  const spiffeId = 'spiffe://shop.internal/ns/shop/sa/web';
  expect(role({ ...web, usage: 'mutual', spiffeIds: [spiffeId], maxTtl: Duration.days(30) })).toMatchObject({
    allowed_domains: ['web.shop.internal'],
    allow_bare_domains: true,
    allowed_uri_sans: [spiffeId],
    require_cn: false,
    ttl: '604800',
    max_ttl: '2592000',
  });
});

test('a permitted domain is also a permitted name', () => {
  expect(role({ ...web, names: ['shop.internal'] })['allowed_domains']).toEqual(['shop.internal']);
});

test('a certificate with a SPIFFE ID needs no common name', () => {
  const ttl = Duration.hours(24);
  const written = role({ usage: 'mutual', spiffeIds: ['spiffe://shop.internal/ns/shop/sa/web'], ttl });
  expect(written).toMatchObject({
    allowed_uri_sans: ['spiffe://shop.internal/ns/shop/sa/web'],
    allowed_uri_sans_template: false,
    allowed_domains: [],
    require_cn: false,
  });
  expect(written).not.toHaveProperty('cn_validations');
  const asker = '{{identity.entity.aliases.${data.vault_auth_backend.it.accessor}.metadata.service_account_name}}';
  const templated = role({ usage: 'mutual', spiffeIds: [`spiffe://shop.internal/sa/${asker}`], ttl });
  expect(templated['allowed_uri_sans_template']).toBe(true);
  const both = role({
    usage: 'mutual',
    subdomainsOf: ['mesh.shop.internal'],
    spiffeIds: ['spiffe://shop.internal/web'],
    ttl,
  });
  expect(both['require_cn']).toBe(false);
});

test.each([
  ['server', true, false],
  ['client', false, true],
  ['mutual', true, true],
] as const)('a %s certificate has the flags for its use', (usage, server, client) => {
  expect(role({ ...web, usage })).toMatchObject({ server_flag: server, client_flag: client });
});

test('certificates that live for 30 days or more are stored', () => {
  expect(role({ ...web, maxTtl: Duration.days(29) })).toMatchObject({ no_store: true, ttl: '604800' });
  expect(role({ ...web, maxTtl: Duration.days(30) })).toMatchObject({ no_store: false, max_ttl: '2592000' });
});

test('without maxTtl, ttl is the longest lifetime', () => {
  expect(role(web)['max_ttl']).toBe('604800');
});

test('grants to issue and to sign are update on one path each', () => {
  const policies = template('web', web, (made) => {
    made.grantIssue(new Principal(made, 'app'));
    made.grantSign(new Principal(made, 'cert-manager'));
  }).resources('vault_policy');
  expect(policies.map(({ name, policy }) => [name, policy])).toEqual([
    ['app', 'path "shop/pki_int/issue/web" {\n  capabilities = ["update"]\n}\n'],
    ['cert-manager', 'path "shop/pki_int/sign/web" {\n  capabilities = ["update"]\n}\n'],
  ]);
});

const { names: _, ...unnamed } = web;

test.each<[PkiRoleProps, string]>([
  [
    { ...web, maxTtl: Duration.days(366) },
    "maxTtl: 366 days is longer than the lifetime of 'int-2026a', which signs it, 365 days",
  ],
  [{ ...web, ttl: Duration.days(400) }, 'ttl: 400 days is longer than the lifetime of'],
  [{ ...web, maxTtl: Duration.hours(1) }, 'ttl: 7 days is longer than maxTtl, 1 hour'],
  [unnamed, 'names: is missing, so no certificate would be possible'],
  [{ ...web, subdomainsOf: ['mesh.shop.internal'] }, 'Use the same domains in both, or two roles.'],
  [{ ...web, names: ['*.shop.internal'] }, "names.0: '*.shop.internal' is not a DNS name for certificates"],
  [{ ...web, names: ['localhost'] }, "names.0: 'localhost' is not a DNS name for certificates"],
  [{ ...unnamed, subdomainsOf: ['internal'] }, "subdomainsOf.0: 'internal' has subdomains of many owners"],
  [{ ...unnamed, subdomainsOf: ['co.uk'] }, "subdomainsOf.0: 'co.uk' has subdomains of many owners"],
  [
    { ...unnamed, spiffeIds: ['spiffe://shop.internal/*'] },
    "spiffeIds.0: 'spiffe://shop.internal/*' is not a SPIFFE ID",
  ],
  [{ ...unnamed, spiffeIds: ['https://shop.internal/web'] }, 'is not a SPIFFE ID'],
  [
    { ...web, names: ['web.bank.internal'] },
    "names: 'int-2026a' cannot sign 'web.bank.internal'. Use a name in shop.internal.",
  ],
])('a role with too many names, too long a lifetime, or no names is refused (%#)', (props, message) => {
  expect(() => role(props)).toThrow('stack/int/web: ');
  expect(() => role(props)).toThrow(message);
});

test('a name with a wildcard is refused', () => {
  expect(() => role(web, 'web*')).toThrow("stack/int: name: 'web*' is not a name that Vault accepts");
});
