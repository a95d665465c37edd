import { Construct } from 'constructs';
import { Duration, PkiExternalRoot, PkiIntermediate, Workload } from 'strongroom';

/** Certificate of the root. Its private key is on a machine without a network. */
const certificate = `-----BEGIN CERTIFICATE-----
MIIBlzCCATygAwIBAgIUEd/95/tLD2FSYxSRN7oeN9oYwJgwCgYIKoZIzj0EAwIw
FzEVMBMGA1UEAwwMU2hvcCBSb290IENBMB4XDTI2MTEyMjA3MTg1NloXDTM2MTEx
OTA3MTg1NlowFzEVMBMGA1UEAwwMU2hvcCBSb290IENBMFkwEwYHKoZIzj0CAQYI
KoZIzj0DAQcDQgAEnGOOvpGdWMPQax+t6rdDlNm7QL0IIxlqFlu/G1OzD/WusLxS
yw/C1KLrs/iH5aI7DDI8j/aA6JwLFn868zakY6NmMGQwHQYDVR0OBBYEFNPuePVv
tMbnIc4Lhal0Gvv0BHiIMB8GA1UdIwQYMBaAFNPuePVvtMbnIc4Lhal0Gvv0BHiI
MBIGA1UdEwEB/wQIMAYBAf8CAQEwDgYDVR0PAQH/BAQDAgEGMAoGCCqGSM49BAMC
A0kAMEYCIQD0LsXSK3HprNsgW2+xetzVsTkAWr2qj2gXEKwvoq+hMwIhAK8w6kfF
dBCzrw24BLYnqFmxwAYJLfcwt9vsCJKYjKz1
-----END CERTIFICATE-----
`;

/**
 * An offline root authority: Vault creates the key of the intermediate authority, and outputs a request for the root to sign. Set the
 * signed certificate as `signedCertificate` of the generation, and apply again.
 */
export class OfflineRoot extends Construct {
  constructor(scope: Construct) {
    super(scope, 'parcels');
    const root = new PkiExternalRoot(this, 'root', { certificate, aiaAddress: 'http://pki.parcels.internal' });
    const authority = new PkiIntermediate(this, 'services', {
      path: 'parcels-services',
      root,
      generations: [{ name: 'services-2026', commonName: 'Parcels Services CA', ttl: Duration.days(730) }],
      default: 'services-2026',
    });

    const tracker = new Workload(this, 'parcels-tracker', { namespace: 'parcels', serviceAccount: 'tracker' });
    const certificates = { usage: 'server', names: ['tracker.parcels.internal'], ttl: Duration.days(7) } as const;
    authority.role('tracker', certificates).grantSign(tracker);
  }
}
