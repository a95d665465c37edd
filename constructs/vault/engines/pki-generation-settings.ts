import type { Duration } from '../duration';
import type { PkiKey } from './pki-key';

export interface PkiGenerationSettings {
  /** Name of the issuer and its key in Vault, for example `int-2026a`. */
  readonly name: string;
  /** Common name in its certificate, for example `Shop Web CA`. At most 64 characters. */
  readonly commonName: string;
  /**
   * Lifetime of the authority: at least 30 days, and at most the root's lifetime. Six months to two years are usual. Add the next generation one
   * certificate's lifetime before the end.
   */
  readonly ttl: Duration;
  /** Type and size of its key. @default 'ec-384' */
  readonly key?: PkiKey;
  /**
   * Domains to which the certificate limits the authority, whatever a role allows. With a {@link PkiExternalRoot}, its operator must add
   * them when signing. @default - any domain
   */
  readonly permittedDnsDomains?: readonly string[];
  /** Certificate in PEM, without its chain. Only with a {@link PkiExternalRoot}. @default - nobody has signed the request yet */
  readonly signedCertificate?: string;
  /** Whether the authority only signs revocations, and no more certificates. @default false */
  readonly retired?: boolean;
}
