import { Construct } from 'constructs';
import { Duration, TransitEngine, Workload } from 'strongroom';

/** Envelope encryption: a scanner encrypts large files itself, each with a new data key that only Vault can decrypt. */
export class EnvelopeEncryption extends Construct {
  constructor(scope: Construct) {
    super(scope, 'parcels');
    const transit = new TransitEngine(this, 'transit', { path: 'parcels-transit' });
    const key = transit.key('scans', { type: 'aes256-gcm96', rotation: Duration.days(90) });

    const scanner = new Workload(this, 'parcels-scanner', { namespace: 'parcels', serviceAccount: 'scanner' });
    key.grantDataKey(scanner);

    const viewer = new Workload(this, 'parcels-viewer', { namespace: 'parcels', serviceAccount: 'viewer' });
    key.grantDecrypt(viewer);
  }
}
