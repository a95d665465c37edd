import { Construct } from 'constructs';
import { Duration, GroupPolicy, KubernetesAuth, Principal, type TenantProps, Workload } from 'strongroom';
import { Certificates } from './certificates';
import { Clouds } from './clouds';
import { Databases } from './databases';
import { Keys } from './keys';
import { People } from './people';
import { Pipelines } from './pipelines';
import { Secrets } from './secrets';
import { Workloads } from './workloads';

/**
 * Smart Dairy: four applications, their pipelines and three teams. Its engines and auth methods are below `smart-dairy/`.
 *
 * Production has the names of Smart Dairy's guide. Other stages add their name, so that one Vault can have them all.
 */
export class SmartDairy extends Construct {
  constructor(scope: Construct, props: TenantProps) {
    super(scope, 'smart-dairy');
    const { environment, stages, issuers } = props;
    const server = (name: string) =>
      props.databases[`milk-tracker-${name}`] ?? { host: `${name}-db.smartdairy.internal` };
    const servers = new Map(stages.map((stage) => [stage, server(stage)]));

    const secrets = new Secrets(this, 'secrets', { stages: servers });
    const databases = new Databases(this, 'databases', {
      stages: servers,
      test: server('test'),
      others: props.databases,
    });
    const certificates = new Certificates(this, 'certificates', { stages });
    const keys = new Keys(this, 'keys', { stages });
    const clouds = new Clouds(this, 'clouds', props);

    const auth = new KubernetesAuth(this, 'kubernetes', { path: 'smart-dairy/k8s' });
    for (const stage of stages) {
      const engines = { secrets, databases, keys, clouds, certificates };
      new Workloads(this, `workloads-${stage}`, {
        ...engines,
        auth,
        stage,
        tenant: props,
        databaseHost: server(stage).host,
      });
    }
    new Pipelines(this, 'pipelines', { environment, issuers, kubernetes: auth, secrets, databases });
    new People(this, 'people', { stages, secrets, intermediate: certificates.intermediate });

    const rotator = new Workload(this, 'secret-rotator', {
      auth,
      namespace: 'vault',
      serviceAccount: 'secret-rotator',
      token: { ttl: Duration.minutes(15), maxTtl: Duration.hours(1) },
    });
    databases.grantRotateStatic(rotator);

    const seed = new Principal(this, 'smart-dairy-seed');
    new GroupPolicy(seed, { group: 'operator' });
    secrets.kv.grantSeed(seed);
    clouds.azure.grantSeedRoot(seed);
  }
}
