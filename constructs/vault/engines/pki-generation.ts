import { X509Certificate } from 'node:crypto';
import { isIPv4 } from 'node:net';
import { PkiSecretBackendIntermediateCertRequest } from '@cdktf/provider-vault/lib/pki-secret-backend-intermediate-cert-request';
import { PkiSecretBackendIntermediateSetSigned } from '@cdktf/provider-vault/lib/pki-secret-backend-intermediate-set-signed';
import { PkiSecretBackendIssuer } from '@cdktf/provider-vault/lib/pki-secret-backend-issuer';
import { Fn, type ITerraformDependable } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import { text } from '../../formats';
import type { PropSchemas } from '../../props';
import { Duration } from '../duration';
import { certificates, durationBetween, listOf } from '../formats';
import type { PkiGenerationSettings } from './pki-generation-settings';
import { keyArguments, pkiKey } from './pki-key';
import { authorityName, commonName, type PkiMount } from './pki-mount';
import type { PkiSigner } from './pki-signer';

export type { PkiGenerationSettings } from './pki-generation-settings';

const LABEL = /[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?/.source;

export const dnsName = text(
  new RegExp(`^(?!localhost$)(?=.{1,253}$)${LABEL}(\\.${LABEL})*$`),
  'a DNS name for certificates. Write it in lower case and without a *, for example shop.example.org.',
).refine((name) => !isIPv4(name), {
  abort: true,
  error: ({ input }) =>
    `'${input}' is an IP address. Vault would write it as a DNS name, which clients do not accept. Use a DNS name.`,
});

export const pkiGeneration = z.strictObject({
  name: authorityName,
  commonName,
  ttl: durationBetween(Duration.days(30), Duration.days(9125)),
  key: pkiKey.exactOptional(),
  permittedDnsDomains: listOf(dnsName).exactOptional(),
  signedCertificate: certificates.exactOptional(),
  retired: z.boolean().exactOptional(),
} satisfies PropSchemas<PkiGenerationSettings>);

/**
 * One intermediate authority of a mount, which has older and newer ones. Its certificate contains all settings but `retired`, so Terraform
 * refuses to change them: add a generation instead. Remove a generation once its last certificate has expired (docs/operation/changes.md).
 */
export class PkiGeneration extends Construct {
  /** Undefined while nobody has signed the request. */
  readonly issuer: PkiSecretBackendIssuer | undefined;

  constructor(mount: PkiMount, root: PkiSigner, rootInMount: ITerraformDependable, settings: PkiGenerationSettings) {
    const { name, signedCertificate } = settings;
    super(mount, name);
    const lifecycle = { preventDestroy: true };
    const request = new PkiSecretBackendIntermediateCertRequest(this, 'Request', {
      backend: mount.path,
      type: 'internal',
      keyName: name,
      commonName: settings.commonName,
      // Otherwise, Vault checks the common name as a DNS name. Requests of earlier versions lack the argument, and must stay.
      excludeCnFromSans: true,
      ...keyArguments(settings.key ?? 'ec-384'),
      dependsOn: [mount.urls],
      lifecycle: { ...lifecycle, ignoreChanges: ['exclude_cn_from_sans'] },
    });
    const certificate = root.sign(this, request, settings);
    if (certificate === undefined) return;
    // Without its chain, so that exactly one issuer is imported. The order of several is undefined.
    const imported = new PkiSecretBackendIntermediateSetSigned(this, 'Imported', {
      backend: mount.path,
      certificate,
      dependsOn: [rootInMount],
      lifecycle: {
        ...lifecycle,
        ...(signedCertificate !== undefined && {
          precondition: [
            {
              condition: sameKey(`${request.terraformResourceType}.${request.friendlyUniqueId}.csr`, signedCertificate),
              errorMessage: `The signedCertificate of '${name}' is for another key. Sign the request in the output csr-….`,
            },
          ],
        }),
      },
    });
    this.issuer = new PkiSecretBackendIssuer(this, 'Resource', {
      backend: mount.path,
      issuerRef: Fn.element(imported.importedIssuers, 0),
      issuerName: name,
      leafNotAfterBehavior: 'err',
      // In Vault's order: another order shows as a change in every plan.
      usage: `crl-signing,${settings.retired ? '' : 'issuing-certificates,'}ocsp-signing,read-only`,
      lifecycle,
    });
  }
}

/** Number of bytes at the end of a public key that identify it. */
const BYTES = 60;

/**
 * A Terraform condition: whether a request, which only the plan has, is for the key of `certificate`. Vault would import a certificate for
 * any key, as an authority that cannot sign.
 *
 * Terraform cannot parse requests, so the condition searches their base64 text for the end of the key. Base64 encodes groups of three
 * bytes, and the end can begin at each byte of a group. This gives three possible texts.
 *
 * @param request Terraform address of the request in PEM, without `${}`.
 */
export function sameKey(request: string, certificate: string): string {
  const key = new X509Certificate(certificate).publicKey.export({ type: 'spki', format: 'der' });
  const forms = [0, 1, 2].map((skipped) => {
    const start = key.length - BYTES - 2 + skipped;
    return key.subarray(start, start + BYTES).toString('base64');
  });
  return `\${anytrue([for form in ${JSON.stringify(forms)} : strcontains(replace(${request}, "\\n", ""), form)])}`;
}
