import { Construct } from 'constructs';
import { Duration, PkiIntermediate, PkiRoot, Workload } from 'strongroom';

/** ACME: a web server such as Caddy gets its certificates from Vault, as it would from Let's Encrypt. */
export class AcmeCertificates extends Construct {
  constructor(scope: Construct) {
    super(scope, 'parcels');
    const root = new PkiRoot(this, 'root', {
      path: 'parcels-root',
      aiaAddress: 'http://pki.parcels.internal',
      name: 'root-2026',
      commonName: 'Parcels Root CA',
      ttl: Duration.days(3650),
    });
    const authority = new PkiIntermediate(this, 'web', {
      path: 'parcels-web',
      root,
      generations: [{ name: 'web-2026', commonName: 'Parcels Web CA', ttl: Duration.days(730) }],
      default: 'web-2026',
      acme: { address: 'https://vault.parcels.internal:8200' },
    });

    const server = new Workload(this, 'parcels-web', { namespace: 'parcels', serviceAccount: 'web' });
    const certificates = {
      usage: 'server',
      names: ['www.parcels.internal'],
      ttl: Duration.days(30),
      acme: true,
    } as const;
    authority.role('web', certificates).grantAcmeAccounts(server);
  }
}
