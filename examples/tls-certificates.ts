import { Construct } from 'constructs';
import { Duration, PkiIntermediate, PkiRoot, Workload } from 'strongroom';

/** Certificates for mutual TLS: Vault Agent gets a key and a certificate for its pod, and renews them each day. */
export class TlsCertificates extends Construct {
  constructor(scope: Construct) {
    super(scope, 'parcels');
    const root = new PkiRoot(this, 'root', {
      path: 'parcels-root',
      aiaAddress: 'http://pki.parcels.internal',
      name: 'root-2026',
      commonName: 'Parcels Root CA',
      ttl: Duration.days(3650),
    });
    const authority = new PkiIntermediate(this, 'services', {
      path: 'parcels-services',
      root,
      generations: [
        {
          name: 'services-2026',
          commonName: 'Parcels Services CA',
          ttl: Duration.days(730),
          permittedDnsDomains: ['parcels.internal'],
        },
      ],
      default: 'services-2026',
    });

    const tracker = new Workload(this, 'parcels-tracker', { namespace: 'parcels', serviceAccount: 'tracker' });
    const certificates = { usage: 'mutual', names: ['tracker.parcels.internal'], ttl: Duration.days(1) } as const;
    authority.role('tracker', certificates).grantIssue(tracker);
  }
}
