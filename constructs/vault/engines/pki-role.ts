import { isDeepStrictEqual } from 'node:util';
import { PkiSecretBackendRole } from '@cdktf/provider-vault/lib/pki-secret-backend-role';
import type { ITerraformDependable } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import { CertificateSigner } from '../../delivery/cert-manager';
import { commonNameOf } from '../../delivery/common-name';
import { Delivery, type DeliveryProps, deliverAfter } from '../../delivery/delivery';
import { text } from '../../formats';
import { checkProps, type PropSchemas } from '../../props';
import { UserError } from '../../user-error';
import { newName } from '../arguments';
import { checkLifetime, Duration } from '../duration';
import { durationBetween, listOf } from '../formats';
import type { Grant } from '../grant';
import { grant, type Principal } from '../principal';
import type { Workload } from '../workload';
import type { PkiAcme } from './pki-acme';
import { dnsName } from './pki-generation';
import type { PkiGenerationSettings } from './pki-generation-settings';
import { keyArguments, type PkiKey, pkiKey } from './pki-key';
import { checkMargin } from './pki-lifetime';

export interface PkiRoleProps {
  /** Use of the certificates: `server`, `client`, or `mutual` for both ends of mutual TLS. */
  readonly usage: 'server' | 'client' | 'mutual';
  /** DNS names that a certificate can have. @default - none */
  readonly names?: readonly string[];
  /**
   * Domains of which a certificate can have any subdomain. To allow the domains themselves too, set `names` to the same list. With both props, the
   * lists must be equal.
   * @default - none
   */
  readonly subdomainsOf?: readonly string[];
  /**
   * SPIFFE IDs that a certificate can have, for example `spiffe://example.org/ns/shop/sa/checkout`. Vault replaces `{{identity…}}` with a
   * value of the client. @default - none
   */
  readonly spiffeIds?: readonly string[];
  /** Lifetime, unless the client asks for another: 1 minute to 825 days. Use at most half of the lifetime of the generation that signs. */
  readonly ttl: Duration;
  /** Longest lifetime that a client can ask for: at most 825 days, or 90 with `acme`. @default - `ttl` */
  readonly maxTtl?: Duration;
  /** Type and size of the keys of certificates. @default 'ec-256' */
  readonly key?: PkiKey;
  /** Whether ACME clients can use the role. It needs the usage `server`, and `acme` on the {@link PkiIntermediate}. @default false */
  readonly acme?: boolean;
}

const SHARED = /^([^.]+|(svc\.)?cluster\.local|(com?|org|net|gov|edu|ac)\.[a-z]{2})$/;
const domain = dnsName.refine((name) => !SHARED.test(name), {
  abort: true,
  error: ({ input }) =>
    `'${input}' has subdomains of many owners. Use a domain of your own, for example shop.example.org.`,
});

const spiffeId = text(
  /^spiffe:\/\/[a-z0-9._-]{1,255}(\/(?!\.{1,2}(\/|$))([\w.-]|\{\{[^*]+?\}\})+)+$/,
  'a SPIFFE ID. Write it without a *, for example spiffe://example.org/ns/shop/sa/checkout.',
);

/** Browsers and operating systems refuse server certificates that live longer, also from private authorities. */
const lifetime = durationBetween(Duration.minutes(1), Duration.days(825));

/** Vault issues nothing longer through ACME. */
const LONGEST_BY_ACME = Duration.days(90);

const schema = z
  .strictObject({
    usage: z.enum(['server', 'client', 'mutual']),
    names: listOf(dnsName).exactOptional(),
    subdomainsOf: listOf(domain).exactOptional(),
    spiffeIds: listOf(spiffeId).exactOptional(),
    ttl: lifetime,
    maxTtl: lifetime.exactOptional(),
    key: pkiKey.exactOptional(),
    acme: z.boolean().exactOptional(),
  } satisfies PropSchemas<PkiRoleProps>)
  .refine(({ names, subdomainsOf, spiffeIds }) => names ?? subdomainsOf ?? spiffeIds, {
    path: ['names'],
    error: 'is missing, so no certificate would be possible. Give names, subdomainsOf or spiffeIds.',
  })
  .refine(
    ({ names, subdomainsOf }) => !names || !subdomainsOf || isDeepStrictEqual(new Set(names), new Set(subdomainsOf)),
    {
      path: ['subdomainsOf'],
      error: 'differs from names, but Vault has one list for both. Use the same domains in both, or two roles.',
    },
  )
  .refine(({ acme, usage }) => !acme || usage === 'server', {
    path: ['acme'],
    error: "is only possible with the usage 'server', because ACME issues no other certificates. Use two roles.",
  });

/** Certificates from this lifetime on are stored, so that they can be revoked by serial number. */
const STORED_FROM = Duration.days(30);

/** What a role needs from its `PkiIntermediate`. */
interface EngineOfRole extends Construct {
  readonly path: string;
  readonly signing: PkiGenerationSettings;
  readonly defaultIssuer: ITerraformDependable | undefined;
  readonly allowsAcme: boolean;
  readonly acme: PkiAcme | undefined;
}

/**
 * A role for certificates. Create one with {@link PkiIntermediate.role}, and give it `names`, `subdomainsOf` or `spiffeIds`. Use one role for each
 * workload: a client with a grant can get a certificate for every name of the role.
 *
 * @example
 * const generations = [{ name: 'web-2026', commonName: 'Shop Web CA', ttl: Duration.days(730) }];
 * const web = new PkiIntermediate(scope, 'web', { path: 'shop/pki_web', root, generations, default: 'web-2026' });
 * web.role('checkout', { usage: 'server', names: ['checkout.shop.internal'], ttl: Duration.days(7) }).grantSign(workload);
 */
export class PkiRole extends Construct {
  constructor(
    private readonly engine: EngineOfRole,
    private readonly name: string,
    private readonly props: PkiRoleProps,
  ) {
    super(engine, newName(engine, name));
    checkProps(this, schema, props);
    this.checkAgainst(engine);
    const { defaultIssuer, signing, acme } = engine;
    if (!defaultIssuer) return;
    const { names = [], subdomainsOf = [], spiffeIds = [], maxTtl = props.ttl } = props;
    const named = names.length > 0 ? commonNameOf(names) !== undefined : subdomainsOf.length > 0;
    const role = new PkiSecretBackendRole(this, 'Resource', {
      backend: engine.path,
      name,
      issuerRef: signing.name,
      allowedDomains: [...new Set([...names, ...subdomainsOf])],
      allowBareDomains: names.length > 0,
      allowSubdomains: subdomainsOf.length > 0,
      allowedUriSans: [...spiffeIds],
      allowedUriSansTemplate: spiffeIds.some((id) => id.includes('{{')),
      requireCn: named && spiffeIds.length === 0,
      allowAnyName: false,
      allowGlobDomains: false,
      allowWildcardCertificates: false,
      allowLocalhost: false,
      allowIpSans: false,
      enforceHostnames: true,
      serverFlag: props.usage !== 'client',
      clientFlag: props.usage !== 'server',
      codeSigningFlag: false,
      emailProtectionFlag: false,
      ...keyArguments(props.key ?? 'ec-256'),
      ttl: String(props.ttl.toSeconds()),
      maxTtl: String(maxTtl.toSeconds()),
      // ACME looks up the certificates that it issued.
      noStore: !props.acme && maxTtl.toSeconds() < STORED_FROM.toSeconds(),
      generateLease: false,
      dependsOn: [defaultIssuer],
    });
    if (props.acme) acme?.allow(name, role);
  }

  /** Lets `principal` get certificates with keys that Vault creates and does not store. Prefer {@link grantSign} if it can create its own. */
  grantIssue(principal: Principal): Grant {
    return grant(this, principal, `${this.engine.path}/issue/${this.name}`, 'update');
  }

  /**
   * Delivers a certificate for all `names` of the role to the pods of `workload`, as `tls.crt` and `tls.key`. The operator replaces it when a third
   * of its lifetime is left, and cert-manager at a seventh. Grants access to certificates, because they are issued with the login of the workload.
   */
  deliver(
    workload: Workload,
    props: Omit<DeliveryProps<never, 'operator' | 'agent' | 'cert-manager'>, 'env' | 'fields'>,
  ): void {
    const { names, ttl, key = 'ec-256' } = this.props;
    if (!names)
      throw new UserError(`${this.node.path}: names: is missing. A certificate for a Secret needs at least one.`);
    const fields = ['certificate', 'private_key', 'ca_chain'];
    const source = { mount: this.engine.path, path: this.name, fields, certificate: { names, ttl, key } };
    const delivery = new Delivery(workload, { kind: 'certificate', ...source }, props);
    if (delivery.by === 'cert-manager') {
      this.grantSign(new CertificateSigner(delivery));
      // After a request for a role or CA that does not exist yet, cert-manager waits an hour.
      deliverAfter(this);
    } else this.grantIssue(workload);
  }

  /** Lets `principal` get certificates for its own keys, by signing requests. */
  grantSign(principal: Principal): Grant {
    return grant(this, principal, `${this.engine.path}/sign/${this.name}`, 'update');
  }

  /** Lets `principal` get keys (EAB) for ACME accounts. The directory URL ends in `<mount>/roles/<role>/acme/directory`. */
  grantAcmeAccounts(principal: Principal): Grant {
    if (!this.props.acme)
      throw new UserError(`${this.node.path}: the role does not allow ACME. Set 'acme: true' on it.`);
    return grant(this, principal, `${this.engine.path}/roles/${this.name}/acme/new-eab`, 'update');
  }

  /** Refuses a role for which Vault would refuse every request. */
  private checkAgainst({ path, signing, allowsAcme }: EngineOfRole): void {
    const { names = [], subdomainsOf = [], acme } = this.props;
    if (acme && !allowsAcme)
      throw new UserError(`${this.node.path}: acme: '${path}' has no ACME. Set acme on its PkiIntermediate.`);
    checkMargin(this, this.props, signing);
    checkLifetime(this, this.props, ...(acme ? ([['the longest lifetime with ACME', LONGEST_BY_ACME]] as const) : []));
    const { permittedDnsDomains: permitted } = signing;
    const outside = [...names, ...subdomainsOf].find(
      (name) => permitted && !permitted.some((one) => name === one || name.endsWith(`.${one}`)),
    );
    if (!outside) return;
    throw new UserError(
      `${this.node.path}: ${names.includes(outside) ? 'names' : 'subdomainsOf'}: '${signing.name}' cannot sign '${outside}'. ` +
        `Use a name in ${permitted?.join(' or ')}.`,
    );
  }
}
