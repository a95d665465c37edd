import { PkiSecretBackendConfigIssuers } from '@cdktf/provider-vault/lib/pki-secret-backend-config-issuers';
import { PkiSecretBackendIntermediateSetSigned } from '@cdktf/provider-vault/lib/pki-secret-backend-intermediate-set-signed';
import { Construct } from 'constructs';
import { z } from 'zod';
import { checkProps, newId, type PropSchemas } from '../../props';
import { UserError } from '../../user-error';
import { mountPath } from '../formats';
import type { Grant } from '../grant';
import { grant, type Principal } from '../principal';
import { disableAcme, PkiAcme, type PkiAcmeSettings, pkiAcme } from './pki-acme';
import { PkiGeneration, type PkiGenerationSettings, pkiGeneration } from './pki-generation';
import { PkiMount } from './pki-mount';
import { PkiRole, type PkiRoleProps } from './pki-role';
import { type PkiSigner, pkiSigner } from './pki-signer';

export interface PkiIntermediateProps {
  /** Mount path, for example `shop/pki_int`. */
  readonly path: string;
  /** The {@link PkiRoot} or {@link PkiExternalRoot} that signs the generations. */
  readonly root: PkiSigner;
  /**
   * Intermediate authorities, from the oldest to the newest. To rotate, take four steps, each in a change of its own: add the new one, make it the
   * {@link default}, retire the old one, and remove the old one when its last certificate has expired.
   */
  readonly generations: readonly PkiGenerationSettings[];
  /** Name of the generation that signs certificates. */
  readonly default: string;
  /** Lets ACME clients use roles that allow it. @default - ACME is off */
  readonly acme?: PkiAcmeSettings;
}

const schema = z
  .strictObject({
    path: mountPath,
    root: pkiSigner,
    generations: z.array(pkiGeneration).min(1, { abort: true }),
    default: z.string(),
    acme: pkiAcme.exactOptional(),
  } satisfies PropSchemas<PkiIntermediateProps>)
  .superRefine(({ root, generations, default: name }, context) => {
    const refuse = (path: (string | number)[], message: string) => context.addIssue({ code: 'custom', path, message });
    const names = generations.map((generation) => generation.name);
    for (const [index, { name, ttl }] of generations.entries()) {
      if (names.indexOf(name) < index) {
        refuse(['generations', index, 'name'], `'${name}' is an older generation. Use a new name for a new authority.`);
      }
      if (ttl.toSeconds() > root.ttl.toSeconds()) {
        const message = `${ttl} is longer than the lifetime of the root '${root.label}', ${root.ttl}. Use at most ${root.ttl}.`;
        refuse(['generations', index, 'ttl'], message);
      }
    }
    const signing = generations.find((generation) => generation.name === name);
    if (!signing) refuse(['default'], `'${name}' is not a generation. Use ${names.join(' or ')}, or add it first.`);
    if (signing?.retired)
      refuse(['default'], `'${name}' is retired, and signs no certificates. Use another generation.`);
  });

/**
 * A mount that issues certificates for one purpose. The root signs each of its authorities, called generations.
 *
 * @example
 * const generations = [{ name: 'web-2026', commonName: 'Shop Web CA', ttl: Duration.days(730) }];
 * const web = new PkiIntermediate(scope, 'web', { path: 'shop/pki_web', root, generations, default: 'web-2026' });
 */
export class PkiIntermediate extends Construct {
  readonly path: string;
  /** Generation that signs certificates. */
  readonly signing: PkiGenerationSettings;
  /** The Terraform resource that sets the default issuer. Undefined until a generation is signed. */
  readonly defaultIssuer: PkiSecretBackendConfigIssuers | undefined;
  readonly allowsAcme: boolean;
  readonly acme: PkiAcme | undefined;

  constructor(scope: Construct, id: string, props: PkiIntermediateProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { root, generations } = props;
    this.path = props.path;
    this.signing = generations.find(({ name }) => name === props.default)!;
    const mount = new PkiMount(this, 'Mount', {
      path: props.path,
      aiaAddress: root.aiaAddress,
      maxTtl: generations.map(({ ttl }) => ttl).reduce((a, b) => (a.toSeconds() < b.toSeconds() ? b : a)),
      ...(props.acme && { acmeAddress: props.acme.address }),
    });
    // Gives clients the whole chain, whichever generation signed.
    const rootInMount = new PkiSecretBackendIntermediateSetSigned(this, 'Root', {
      backend: mount.path,
      certificate: root.certificate,
      dependsOn: [mount.urls],
    });
    const issuers = new Map(
      generations.map((generation) => [
        generation.name,
        new PkiGeneration(mount, root, rootInMount, generation).issuer,
      ]),
    );
    const issuer = issuers.get(props.default);
    this.checkSigned(issuers);
    this.defaultIssuer =
      issuer &&
      new PkiSecretBackendConfigIssuers(this, 'Issuers', {
        backend: mount.path,
        default: issuer.issuerId,
        defaultFollowsLatestIssuer: false,
      });
    this.allowsAcme = props.acme !== undefined;
    this.acme = props.acme && issuer && new PkiAcme(this, 'Acme', mount.path, props.default);
    if (issuer && !props.acme) disableAcme(this, mount);
  }

  /** Adds a role, which decides for whom and for how long clients can get certificates. */
  role(name: string, props: PkiRoleProps): PkiRole {
    return new PkiRole(this, name, props);
  }

  /**
   * Lets `principal` revoke every certificate of this mount: `revoke` update. OCSP shows the revocation at once, the delta CRL within 15
   * minutes, and the full CRL after its next rebuild.
   */
  grantRevoke(principal: Principal): Grant {
    return grant(this, principal, `${this.path}/revoke`, 'update');
  }

  /** There are no roles until a generation is signed. From then on, an unsigned default would delete them. */
  private checkSigned(issuers: ReadonlyMap<string, unknown>): void {
    const signed = [...issuers].filter(([, issuer]) => issuer !== undefined).map(([name]) => name);
    const { name } = this.signing;
    if (signed.length === 0 || signed.includes(name)) return;
    throw new UserError(
      `${this.node.path}: default: '${name}' has no signedCertificate yet. Use ${signed.join(' or ')} until it has one.`,
    );
  }
}
