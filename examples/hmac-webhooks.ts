import { Construct } from 'constructs';
import { Duration, TransitEngine, Workload } from 'strongroom';

/** Webhooks with an HMAC: one service signs them, another verifies them, and neither has the key. */
export class HmacWebhooks extends Construct {
  constructor(scope: Construct) {
    super(scope, 'parcels');
    const transit = new TransitEngine(this, 'transit', { path: 'parcels-transit' });
    const key = transit.key('webhooks', { type: 'aes256-gcm96', rotation: Duration.days(90) });

    const sender = new Workload(this, 'parcels-sender', { namespace: 'parcels', serviceAccount: 'sender' });
    key.grantHmac(sender);

    const receiver = new Workload(this, 'parcels-receiver', { namespace: 'parcels', serviceAccount: 'receiver' });
    key.grantVerify(receiver);
  }
}
