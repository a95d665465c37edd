import { Construct } from 'constructs';
import { Duration, PkiIntermediate, PkiRoot, Workload } from 'strongroom';

/** The rotation of a certificate authority: the new one signs certificates, and the old one only revokes its own. */
export class RotatedAuthority extends Construct {
  constructor(scope: Construct) {
    super(scope, 'parcels');
    const root = new PkiRoot(this, 'root', {
      path: 'parcels-root',
      aiaAddress: 'http://pki.parcels.internal',
      name: 'root-2026',
      commonName: 'Parcels Root CA',
      ttl: Duration.days(3650),
    });
    const settings = { commonName: 'Parcels Services CA', ttl: Duration.days(730) };
    const authority = new PkiIntermediate(this, 'services', {
      path: 'parcels-services',
      root,
      generations: [
        { name: 'services-2026', ...settings, retired: true },
        { name: 'services-2027', ...settings },
      ],
      default: 'services-2027',
    });

    const tracker = new Workload(this, 'parcels-tracker', { namespace: 'parcels', serviceAccount: 'tracker' });
    const certificates = { usage: 'server', names: ['tracker.parcels.internal'], ttl: Duration.days(7) } as const;
    authority.role('tracker', certificates).grantSign(tracker);
  }
}
