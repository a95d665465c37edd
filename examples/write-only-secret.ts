import { Construct } from 'constructs';
import { asked, Duration, KvEngine, Workload } from 'strongroom';

/** A secret that a job writes and cannot read: it stores the API key that a carrier sends each month. */
export class WriteOnlySecret extends Construct {
  constructor(scope: Construct) {
    super(scope, 'parcels');
    const kv = new KvEngine(this, 'kv', { path: 'parcels' });
    const carrier = kv.secret('carrier', { fields: { api_key: asked }, rotation: Duration.days(30) });

    const job = new Workload(this, 'parcels-key-import', { namespace: 'parcels', serviceAccount: 'key-import' });
    carrier.grantWrite(job);
  }
}
