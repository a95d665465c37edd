import { Construct } from 'constructs';
import { asked, KvEngine, Workload } from 'strongroom';

/** Parcels: a tracker that uses the API key of its carriers. */
export class Parcels extends Construct {
  constructor(scope: Construct) {
    super(scope, 'parcels');
    const kv = new KvEngine(this, 'kv', { path: 'parcels' });
    const carriers = kv.secret('carriers', { fields: { api_key: asked } });

    const tracker = new Workload(this, 'parcels-tracker', { namespace: 'parcels', serviceAccount: 'tracker' });
    carriers.deliver(tracker, { as: 'carriers', onChange: 'restart' });
  }
}
