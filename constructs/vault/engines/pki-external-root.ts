import { X509Certificate } from 'node:crypto';
import type { PkiSecretBackendIntermediateCertRequest } from '@cdktf/provider-vault/lib/pki-secret-backend-intermediate-cert-request';
import { TerraformOutput } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import { checkProps, newId, type PropSchemas } from '../../props';
import { UserError } from '../../user-error';
import { checkArgument } from '../arguments';
import { Duration } from '../duration';
import { certificates } from '../formats';
import type { PkiGenerationSettings } from './pki-generation';
import { aiaAddress } from './pki-mount';
import type { PkiSigner } from './pki-signer';

export interface PkiExternalRootProps {
  /** Certificate of the root in PEM. */
  readonly certificate: string;
  /** Address at which clients reach Vault to check certificates, as in {@link PkiRootProps.aiaAddress}. */
  readonly aiaAddress: string;
}

const authority = certificates
  .refine((pem) => pem.match(/-----BEGIN CERTIFICATE-----/g)?.length === 1, {
    abort: true,
    error: 'is not exactly one certificate. Give it without its chain.',
  })
  .refine((pem) => new X509Certificate(pem).ca, {
    abort: true,
    error: 'is not the certificate of an authority: it lacks CA:TRUE. Sign the request for an authority.',
  });

const schema = z.strictObject({
  certificate: authority.refine((pem) => isSignedBy(new X509Certificate(pem), new X509Certificate(pem)), {
    error: ({ input }) => {
      const { subject, issuer } = new X509Certificate(String(input));
      return `is for '${oneLine(subject)}', which '${oneLine(issuer)}' signed. Give the certificate of the root.`;
    },
  }),
  aiaAddress,
} satisfies PropSchemas<PkiExternalRootProps>);

/**
 * A root authority outside of Vault: offline, or in AWS Private CA. Each generation below it takes two applies.
 *
 * 1. Add the generation without `signedCertificate`, and apply. Vault creates the key. Read the request from the output
 *    `csr-<mount>-<generation>`: `terraform output -raw csr-shop-pki_int-int-2026a > int.csr`.
 * 2. Sign the request as an authority (`CA:TRUE, pathlen:0`, key usage for certificates and CRLs) for its `ttl` or longer. In AWS Private
 *    CA: `issue-certificate --template-arn arn:aws:acm-pca:::template/SubordinateCACertificate_PathLen0/V1`. Set the result as
 *    `signedCertificate`, and apply again.
 *
 * Terraform creates no roles before a generation is signed, because Vault would refuse them.
 *
 * @see https://docs.aws.amazon.com/privateca/latest/userguide/UsingTemplates.html
 * @example
 * const offline = new PkiExternalRoot(scope, 'offline', { certificate, aiaAddress: 'http://pki.shop.internal' });
 */
export class PkiExternalRoot extends Construct implements PkiSigner {
  readonly label: string;
  readonly aiaAddress: string;
  readonly ttl: Duration;
  readonly certificate: string;
  private readonly root: X509Certificate;

  constructor(scope: Construct, id: string, props: PkiExternalRootProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    this.root = new X509Certificate(props.certificate);
    this.label = oneLine(this.root.subject);
    this.aiaAddress = props.aiaAddress;
    this.ttl = lifetime(this.root);
    this.certificate = `${props.certificate.trim()}\n`;
  }

  /**
   * @throws if the certificate is from another root, for another authority, or for too short a time.
   * @internal
   */
  sign(
    generation: Construct,
    request: PkiSecretBackendIntermediateCertRequest,
    { name, commonName, ttl, signedCertificate }: PkiGenerationSettings,
  ): string | undefined {
    const mount = request.backendInput!;
    new TerraformOutput(generation, 'Csr', {
      value: request.csr,
      description: `For '${commonName}' in '${mount}', to be signed by ${this.label}`,
    }).overrideLogicalId(`csr-${mount}-${name}`.replace(/[^\w-]/g, '-'));
    if (signedCertificate === undefined) return undefined;
    checkArgument(generation, 'signedCertificate', authority, signedCertificate);
    const mistake = this.mistakeIn(new X509Certificate(signedCertificate), commonName, ttl);
    if (mistake) throw new UserError(`${generation.node.path}: signedCertificate: ${mistake}`);
    return `${signedCertificate.trim()}\n`;
  }

  private mistakeIn(signed: X509Certificate, commonName: string, ttl: Duration): string | undefined {
    if (!isSignedBy(signed, this.root)) {
      return `is not signed by '${this.label}', but by '${oneLine(signed.issuer)}'. Have its request signed by the root.`;
    }
    if (!signed.subject.split('\n').includes(`CN=${commonName}`)) {
      return `is for '${oneLine(signed.subject)}', not for '${commonName}'. Give the certificate of this generation.`;
    }
    if (lifetime(signed).toSeconds() < ttl.toSeconds()) {
      return `is valid for ${lifetime(signed)}, less than the ttl of ${ttl}. Lower the ttl, or sign the request for longer.`;
    }
    if (Date.parse(signed.validTo) > Date.parse(this.root.validTo)) {
      return `expires on ${signed.validTo}, after its root on ${this.root.validTo}. Sign the request for less.`;
    }
    return undefined;
  }
}

function isSignedBy(certificate: X509Certificate, authority: X509Certificate): boolean {
  return certificate.verify(authority.publicKey);
}

function oneLine(name: string): string {
  return name.replaceAll('\n', ', ');
}

/** In whole days, because signers set the beginning a little earlier. */
function lifetime({ validFrom, validTo }: X509Certificate): Duration {
  return Duration.days(Math.floor((Date.parse(validTo) - Date.parse(validFrom)) / 86_400_000));
}
