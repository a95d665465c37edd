import type { PkiSecretBackendIntermediateCertRequest } from '@cdktf/provider-vault/lib/pki-secret-backend-intermediate-cert-request';
import type { Construct } from 'constructs';
import { z } from 'zod';
import { shown } from '../../explain';
import type { Duration } from '../duration';
import type { PkiGenerationSettings } from './pki-generation-settings';

/** A root authority that signs the intermediate authorities of a mount: {@link PkiRoot} or {@link PkiExternalRoot}. */
export interface PkiSigner {
  /** Name of the root in messages. */
  readonly label: string;
  /** Address at which clients reach Vault to check certificates, as in {@link PkiRootProps.aiaAddress}. */
  readonly aiaAddress: string;
  /** Lifetime of the root. No authority below it lives longer. */
  readonly ttl: Duration;
  /** Certificate in PEM. Clients that trust it trust every certificate below it. */
  readonly certificate: string;
  /**
   * Signs the request of an intermediate authority. Generations call this, not tenants.
   *
   * @returns the certificate in PEM, or undefined while nobody has signed the request
   */
  sign(
    generation: Construct,
    request: PkiSecretBackendIntermediateCertRequest,
    settings: PkiGenerationSettings,
  ): string | undefined;
}

export const pkiSigner = z.custom<PkiSigner>((value) => typeof (value as PkiSigner | null)?.sign === 'function', {
  error: ({ input }) => `Give a PkiRoot or a PkiExternalRoot, not ${shown(input)}.`,
});
