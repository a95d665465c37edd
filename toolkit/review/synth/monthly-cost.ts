import { helmValues } from '../../../checks/guardrails/rules/helm-values';
import type { SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import { blocks, texts } from '../../../synth/terraform-json';

/** Prices in USD, without taxes and discounts. */
interface Prices {
  /** By the hour. */
  readonly eksCluster: number;
  readonly natGateway: number;
  readonly publicAddress: number;
  readonly networkLoadBalancer: number;
  /** By the hour, in each zone. */
  readonly interfaceEndpoint: number;
  /** An on-demand Linux instance of size `large`, by the hour. */
  readonly large: Readonly<Record<string, number>>;
  /** By the month. */
  readonly gp3GiB: number;
  readonly kmsKey: number;
  readonly secret: number;
  readonly alarm: number;
}

/** AWS Price List of October and November 2026. */
const sydney: Prices = {
  eksCluster: 0.1,
  natGateway: 0.059,
  publicAddress: 0.005,
  networkLoadBalancer: 0.0252,
  interfaceEndpoint: 0.013,
  large: { t3: 0.1056, t4g: 0.0848, m6i: 0.12 },
  gp3GiB: 0.096,
  kmsKey: 1,
  secret: 0.4,
  alarm: 0.1,
};

/** @see https://docs.aws.amazon.com/awsaccountbilling/latest/aboutv2/price-changes.html */
const prices: Readonly<Record<string, Prices>> = {
  'ap-southeast-1': {
    ...sydney,
    large: { ...sydney.large, c7g: 0.0833, c8g: 0.09164, m7g: 0.102, m7i: 0.126, m8g: 0.1122 },
  },
  'ap-southeast-2': sydney,
};

/** Region whose prices stand in for those that the table does not have. */
export const referenceRegion = 'ap-southeast-1';

/** Hours of a month, as AWS counts them. */
const MONTH = 730;
/** Price of an instance size, relative to `large`. */
const sizes: Readonly<Record<string, number>> = { small: 0.25, medium: 0.5, large: 1, xlarge: 2 };

/** What stacks cost in a month, and where the prices are from. */
export interface CostEstimate {
  /** In USD. Null if no region has a price for an instance type. */
  readonly monthly: number | null;
  /** Regions whose prices were used. Where Strongroom has no price for a region, it uses that of another one. */
  readonly pricesOf: readonly string[];
}

/**
 * Estimates what the resources of a stack cost in a month if nobody uses them, in USD. Traffic, requests, logs, and what snapshots and
 * states take up are not included.
 *
 * @returns undefined if the price of a region or an instance type is not in the table.
 */
export function monthlyCost(stack: SynthesizedStack): number | undefined {
  return totalOf(billedIn(stack).map(({ region, costIn }) => costIn(region)));
}

/** The same for several stacks, with the prices of {@link referenceRegion} where a region has none. */
export function costEstimate(stacks: readonly SynthesizedStack[]): CostEstimate {
  const items = stacks.flatMap(billedIn).map(({ region, costIn }) => {
    const source = Number.isNaN(costIn(region)) ? referenceRegion : region;
    return { source, cost: costIn(source) };
  });
  return {
    monthly: totalOf(items.map(({ cost }) => cost)) ?? null,
    pricesOf: [...new Set(items.flatMap(({ source, cost }) => (cost > 0 ? source : [])))].sort(),
  };
}

/** Resources with a price, each with its region and a function that returns its cost in a region, or NaN. */
function billedIn(stack: SynthesizedStack) {
  return stack.allResources().flatMap((resource) => {
    const cost = costOf[resource.type];
    if (!cost) return [];
    const costIn = (region: string) => (prices[region] ? cost(prices[region], resource, stack) : Number.NaN);
    return { region: stack.regionOf(resource), costIn };
  });
}

function totalOf(costs: readonly number[]): number | undefined {
  const total = costs.reduce((sum, cost) => sum + cost, 0);
  return Number.isNaN(total) ? undefined : total;
}

type Cost = (prices: Prices, resource: SynthesizedElement, stack: SynthesizedStack) => number;

/** Resources that are billed by the hour or by the month, by type. */
const costOf: Readonly<Record<string, Cost>> = {
  aws_cloudwatch_metric_alarm: ({ alarm }) => alarm,
  aws_eip: ({ publicAddress }) => publicAddress * MONTH,
  aws_eks_cluster: ({ eksCluster }) => eksCluster * MONTH,
  aws_eks_node_group: nodes,
  aws_kms_key: ({ kmsKey }) => kmsKey,
  aws_kms_replica_key: ({ kmsKey }) => kmsKey,
  aws_nat_gateway: ({ natGateway }) => natGateway * MONTH,
  aws_secretsmanager_secret: ({ secret }, { config }) => secret * (1 + blocks(config['replica']).length),
  aws_vpc_endpoint: ({ interfaceEndpoint }, { config }) =>
    config['vpc_endpoint_type'] === 'Interface' ? interfaceEndpoint * MONTH * texts(config['subnet_ids']).length : 0,
  helm_release: volumes,
  kubernetes_service_v1: ({ networkLoadBalancer }, { config }) =>
    blocks(config['spec']).some(({ type }) => type === 'LoadBalancer') ? networkLoadBalancer * MONTH : 0,
};

/** A group has its desired number of nodes, of its first instance type. */
function nodes({ large, gp3GiB }: Prices, { config }: SynthesizedElement, stack: SynthesizedStack): number {
  const [scaling] = blocks(config['scaling_config']);
  const [family = '', size = ''] = texts(config['instance_types'])[0]?.split('.') ?? [];
  const factor = sizes[size] ?? Number(/^(\d+)xlarge$/.exec(size)?.[1]) * 2;
  const [template] = blocks(config['launch_template']);
  const disks = stack
    .resources('aws_launch_template')
    .filter(({ address }) => template?.['id'] === `\${${address}.id}`)
    .flatMap((found) => blocks(found.config['block_device_mappings']))
    .flatMap(({ ebs }) => blocks(ebs))
    .reduce((sum, { volume_size }) => sum + Number(volume_size), 0);
  return Number(scaling?.['desired_size']) * ((large[family] ?? Number.NaN) * factor * MONTH + disks * gp3GiB);
}

/** Volumes of Vault's servers and of Prometheus. */
function volumes({ gp3GiB }: Prices, release: SynthesizedElement): number {
  const values = new Map(helmValues(release)?.map(({ path, value }) => [path, value]));
  const gib = (path: string) => Number(/^\d+/.exec(String(values.get(path) ?? 0)));
  const each = gib('server.dataStorage.size') + gib('server.auditStorage.size');
  const metrics = gib('prometheus.prometheusSpec.storageSpec.volumeClaimTemplate.spec.resources.requests.storage');
  return (gib('server.ha.replicas') * each + metrics) * gp3GiB;
}
