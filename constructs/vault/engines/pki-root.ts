import type { PkiSecretBackendIntermediateCertRequest } from '@cdktf/provider-vault/lib/pki-secret-backend-intermediate-cert-request';
import { PkiSecretBackendRootCert } from '@cdktf/provider-vault/lib/pki-secret-backend-root-cert';
import { PkiSecretBackendRootSignIntermediate } from '@cdktf/provider-vault/lib/pki-secret-backend-root-sign-intermediate';
import { Construct } from 'constructs';
import { z } from 'zod';
import { checkProps, newId, type PropSchemas } from '../../props';
import { UserError } from '../../user-error';
import { Duration } from '../duration';
import { durationBetween, mountPath } from '../formats';
import type { PkiGenerationSettings } from './pki-generation';
import { keyArguments, type PkiKey, pkiKey } from './pki-key';
import { aiaAddress, authorityName, commonName, PkiMount } from './pki-mount';
import type { PkiSigner } from './pki-signer';

export interface PkiRootProps {
  /** Mount path, for example `shop/pki`. */
  readonly path: string;
  /**
   * Address at which clients reach Vault's `/v1` to check certificates of this mount and of those below it, for example
   * `http://pki.example.internal`. Use plain HTTP: the answers are signed, and a client might need this address to check its TLS certificate.
   */
  readonly aiaAddress: string;
  /** Name of the issuer and its key in Vault, for example `root-2026`. */
  readonly name: string;
  /** Common name in its certificate, for example `Shop Root CA`. At most 64 characters. */
  readonly commonName: string;
  /** Lifetime of the root, 365 to 9125 days. Two to ten years are usual. */
  readonly ttl: Duration;
  /** Type and size of its key. @default 'ec-384' */
  readonly key?: PkiKey;
}

const schema = z.strictObject({
  path: mountPath,
  aiaAddress,
  name: authorityName,
  commonName,
  ttl: durationBetween(Duration.days(365), Duration.days(9125)),
  key: pkiKey.exactOptional(),
} satisfies PropSchemas<PkiRootProps>);

/**
 * A root authority in a mount of its own without roles. It only signs intermediate authorities ({@link PkiIntermediate}). Vault creates the
 * key, and nobody can export it. If you have a root already, use a {@link PkiExternalRoot}.
 *
 * @example
 * const devices = new PkiRoot(scope, 'devices', {
 *   path: 'shop/pki_devices',
 *   aiaAddress: 'http://pki.shop.internal',
 *   name: 'devices-2026',
 *   commonName: 'Shop Device Root CA',
 *   ttl: Duration.days(3650),
 * });
 */
export class PkiRoot extends Construct implements PkiSigner {
  readonly path: string;
  readonly label: string;
  readonly aiaAddress: string;
  readonly ttl: Duration;
  readonly certificate: string;
  private readonly issuerId: string;

  constructor(scope: Construct, id: string, props: PkiRootProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const mount = new PkiMount(this, 'Mount', {
      path: props.path,
      aiaAddress: props.aiaAddress,
      maxTtl: props.ttl,
    });
    const root = new PkiSecretBackendRootCert(this, 'Resource', {
      backend: mount.path,
      type: 'internal',
      issuerName: props.name,
      keyName: props.name,
      commonName: props.commonName,
      excludeCnFromSans: true,
      ttl: String(props.ttl.toSeconds()),
      ...keyArguments(props.key ?? 'ec-384'),
      maxPathLength: 1,
      dependsOn: [mount.urls],
      lifecycle: { preventDestroy: true },
    });
    this.path = props.path;
    this.label = props.path;
    this.aiaAddress = props.aiaAddress;
    this.ttl = props.ttl;
    this.certificate = root.certificate;
    this.issuerId = root.issuerId;
  }

  /** @internal */
  sign(
    generation: Construct,
    request: PkiSecretBackendIntermediateCertRequest,
    settings: PkiGenerationSettings,
  ): string {
    if (settings.signedCertificate !== undefined) {
      throw new UserError(
        `${generation.node.path}: signedCertificate: '${this.path}' signs the request itself. Remove the certificate, or use a PkiExternalRoot.`,
      );
    }
    return new PkiSecretBackendRootSignIntermediate(generation, 'Signed', {
      backend: this.path,
      issuerRef: this.issuerId,
      csr: request.csr,
      commonName: settings.commonName,
      excludeCnFromSans: true,
      ttl: String(settings.ttl.toSeconds()),
      maxPathLength: 0,
      ...(settings.permittedDnsDomains && { permittedDnsDomains: [...settings.permittedDnsDomains] }),
      lifecycle: { preventDestroy: true },
    }).certificate;
  }
}
