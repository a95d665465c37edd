import { Construct } from 'constructs';
import { asked, Deployment, KvEngine, SecretStore, Workload } from 'strongroom';

/** Parcels, deployed by Argo CD. */
export class ParcelsInGit extends Construct {
  constructor(scope: Construct) {
    super(scope, 'parcels');
    const kv = new KvEngine(this, 'kv', { path: 'parcels' });
    const carriers = kv.secret('carriers', { fields: { api_key: asked } });

    const tracker = new Workload(this, 'parcels-tracker', {
      namespace: 'parcels',
      serviceAccount: 'tracker',
      argoApplication: 'tracker',
    });
    const store = new SecretStore(tracker);
    carriers.deliver(tracker, { as: 'carriers', by: store, onChange: 'reloads-itself' });
    new Deployment(tracker, { image: 'registry.example.org/tracker:1.0.0', port: 8080 });
  }
}
