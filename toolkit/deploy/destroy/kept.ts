import { paginateListObjectsV2 } from '@aws-sdk/client-s3';
import { helmValues } from '../../../checks/guardrails/rules/helm-values';
import type { Environment } from '../../../config/environment';
import { clusterName, platform } from '../../../stacks/names';
import { hasOwnPrometheus } from '../../../stacks/surroundings';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { blocks, refersTo } from '../../../synth/terraform-json';
import { awsRefusal } from '../../clients/aws';
import { bucketClient } from '../../clients/bucket';
import type { Target } from '../../context';
import { counted } from '../../text';

/** A stack with the addresses of the resources in its state. */
export interface Deployed {
  readonly stack: SynthesizedStack;
  readonly addresses: readonly string[];
}

/** Something that AWS keeps when an environment is destroyed. */
interface Kept {
  readonly until: string;
  readonly what: string;
}

/** Days that KMS waits before it deletes a key, and Secrets Manager before it deletes a secret. */
const WAITING_DAYS = 30;

export function* whatIsKept(environment: Environment, deployed: readonly Deployed[], now = new Date()): Iterable<Kept> {
  const logs = deployed.flatMap((one) => logsOf(environment, one));
  const all = deployed.flatMap(({ addresses }) => addresses).filter((address) => !logs.includes(address));
  const count = (type: RegExp, among = all) => among.filter((address) => type.test(address)).length;
  const [keys, shares] = [count(/^aws_kms_(replica_)?key\./), count(/^aws_secretsmanager_secret\./)];
  const groups = count(/^aws_cloudwatch_log_group\./, logs);
  const waiting = day(addDays(now, WAITING_DAYS));
  const deletion = 'you delete them';

  const unseals = !environment.existing.sealKey && deployed.some(({ stack }) => stack.part === 'seal');
  const loss = unseals ? '. Without the unseal key, nobody can restore a snapshot' : '';
  if (keys > 0) yield { until: waiting, what: counted(keys, 'KMS key') + loss };
  if (shares > 0 && !environment.disposable) yield { until: waiting, what: counted(shares, 'recovery share') };
  if (groups > 0) yield { until: deletion, what: `${counted(groups, 'log group')}, with keys` };
  const volumes = deployed.reduce((sum, one) => sum + volumesOf(one), 0);
  // The volumes of other teams have the tag of an existing cluster too.
  const ofVault = environment.existing.cluster
    ? ` and kubernetes.io/created-for/pvc/namespace=${platform.vaultNamespace}`
    : '';
  const tag = `KubernetesCluster=${clusterName(environment)}${ofVault}`;
  if (volumes > 0) yield { until: deletion, what: `${counted(volumes, 'EBS volume')} of Vault, with the tag ${tag}` };
  if (volumes > 0 && hasOwnPrometheus(environment))
    yield {
      until: deletion,
      what: `the EBS volume of Prometheus, with ${ofVault ? 'the namespace monitoring in that tag' : 'the same tag'}`,
    };
  const { existing, ingress, vault } = environment;
  if (existing.network && (ingress || vault.loadBalancer) && deployed.some(({ stack }) => stack.part === 'cluster')) {
    const tagged = `elbv2.k8s.aws/cluster=${clusterName(environment)}`;
    yield { until: deletion, what: `any load balancers and security groups with the tag ${tagged}` };
  }
  if (deployed.some(({ stack }) => stack.part === 'bootstrap')) {
    yield { until: deletion, what: 'IAM roles of people, and the identity provider of CI. They cost nothing' };
  }
}

/** Addresses of the log groups of production, and of their keys. Many incidents are found months later. */
export function logsOf({ production }: Environment, { stack, addresses }: Deployed): readonly string[] {
  if (!production) return [];
  const groups = stack.resources('aws_cloudwatch_log_group');
  const keys = stack
    .resources('aws_kms_key')
    .filter((key) => groups.some(({ config }) => refersTo(config['kms_key_id'], key)));
  const aliases = stack
    .resources('aws_kms_alias')
    .filter(({ config }) => keys.some((key) => refersTo(config['target_key_id'], key)));
  return [...groups, ...keys, ...aliases]
    .map(({ address }) => address)
    .filter((address) => addresses.includes(address));
}

/** Number of volumes of Vault's servers. They outlive the cluster. */
function volumesOf({ stack, addresses }: Deployed): number {
  const replicas = stack
    .resources('helm_release')
    .filter(({ address }) => addresses.includes(address))
    .flatMap((release) => helmValues(release)?.find(({ path }) => path === 'server.ha.replicas')?.value ?? []);
  return 2 * Number(replicas[0] ?? 0);
}

/** Day on which the last lock of the stack's objects ends. Undefined if no lock keeps them. */
export async function lockedUntil(target: Target, stack: SynthesizedStack): Promise<Date | undefined> {
  const { environment } = target;
  if (environment.disposable) return undefined;
  const ends = stack.resources('aws_s3_bucket_object_lock_configuration').map(async ({ config }) => {
    const bucket = stack.resources('aws_s3_bucket').find((one) => refersTo(config['bucket'], one))!;
    const [retention] = blocks(config['rule']).flatMap(({ default_retention }) => blocks(default_retention));
    return addDays(
      await lastWrite(target, stack.regionOf(bucket), String(bucket.config['bucket'])),
      Number(retention?.['days']),
    );
  });
  const last = new Date(Math.max(0, ...(await Promise.all(ends)).map(Number)));
  return last > new Date() ? last : undefined;
}

/** Time of the newest object in a bucket. S3 hides objects whose lock has ended. */
async function lastWrite(target: Target, region: string, Bucket: string): Promise<Date> {
  let newest = 0;
  try {
    for await (const { Contents = [] } of paginateListObjectsV2(
      { client: bucketClient(target, { region }) },
      { Bucket },
    )) {
      for (const { LastModified } of Contents) newest = Math.max(newest, Number(LastModified));
    }
  } catch (error) {
    if ((error as Error).name !== 'NoSuchBucket') throw awsRefusal(`Cannot read the bucket ${Bucket}`, error as Error);
  }
  return new Date(newest);
}

function addDays(date: Date, days: number): Date {
  return new Date(date.getTime() + days * 86_400_000);
}

export function day(date: Date): string {
  return date.toISOString().slice(0, 10);
}
