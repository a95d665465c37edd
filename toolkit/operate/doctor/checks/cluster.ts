import { DescribeAddonCommand, EKSClient } from '@aws-sdk/client-eks';
import { failure, ok, warning } from '../../../../checks/compliance/finding';
import { upgradeNoticeDays } from '../../../../config/versions';
import { imageOf, versionsOf } from '../../../../config/versions-of';
import { nameOf, platform } from '../../../../stacks/names';
import { awsAccess, awsRefusal } from '../../../clients/aws';
import { findCluster, type KubernetesObject, kubectlOf, trueCondition } from '../../../clients/kubectl';
import { chartsOf } from '../../../review/list';
import { counted } from '../../../text';
import { restoreRelease } from '../../release-drift';
import { type Check, daysUntil } from '../check';

export const cluster: Check = {
  id: 'cluster',
  why: 'Vault runs in it. When support of its Kubernetes version ends, AWS upgrades it at a time that you cannot choose.',
  run: async (context) => {
    const { environment, now } = context;
    const { cluster: given } = environment.existing;
    const deploy = given ? `ask the owner of ${given.name}` : `deploy the stack ${environment.name}-cluster`;
    const found = await findCluster(context);
    if (!found) return failure('the cluster does not exist', deploy);
    const { status, version } = found;
    const { kubernetesVersion } = environment.cluster;
    if (status !== 'ACTIVE') return failure(`its status is ${status}`, 'see aws eks describe-cluster and list-updates');
    if (version !== kubernetesVersion) {
      return warning(
        `runs Kubernetes ${version}, but the environment has ${kubernetesVersion}`,
        `${deploy}, or correct cluster.kubernetesVersion`,
      );
    }
    const { standardSupportEnds } = versionsOf(environment).kubernetes;
    if (!standardSupportEnds) return ok(`Kubernetes ${version}; the end of its support is not announced`);
    const days = daysUntil(new Date(standardSupportEnds), now);
    const fix = given ? `${deploy} for an upgrade` : 'raise cluster.kubernetesVersion, one minor version at a time';
    if (days < 0) return failure(`support of Kubernetes ${version} ended on ${standardSupportEnds}`, fix);
    if (days >= upgradeNoticeDays) return ok(`Kubernetes ${version}, supported until ${standardSupportEnds}`);
    return warning(`support of Kubernetes ${version} ends in ${days} days, on ${standardSupportEnds}`, fix);
  },
};

export const addOns: Check = {
  id: 'add-ons',
  why: 'An add-on that differs from the program was changed by hand, or has not been deployed yet.',
  run: async (context) => {
    const { environment } = context;
    const eks = new EKSClient(awsAccess(context));
    const clusterName = nameOf(environment);
    const expected = Object.entries(versionsOf(environment).kubernetes.addOns);
    const [unhealthy, different]: [string[], string[]] = [[], []];
    for (const [addonName, version] of expected) {
      const answer = await eks.send(new DescribeAddonCommand({ clusterName, addonName })).catch((error: Error) => {
        if (error.name === 'ResourceNotFoundException') return undefined;
        throw awsRefusal(`Cannot read the add-on ${addonName}`, error);
      });
      const { status = 'is missing', addonVersion } = answer?.addon ?? {};
      if (status !== 'ACTIVE') unhealthy.push(`${addonName} ${status}`);
      else if (addonVersion !== version) different.push(`${addonName} ${addonVersion} instead of ${version}`);
    }
    const deploy = `deploy the stack ${environment.name}-cluster`;
    if (unhealthy.length > 0) return failure(unhealthy.join(', '), `see aws eks describe-addon; then ${deploy}`);
    if (different.length > 0) return warning(different.join(', '), deploy);
    return ok(`${counted(expected.length, 'add-on')} as in the program`);
  },
};

interface NodeList {
  readonly items: readonly (KubernetesObject & { readonly spec: { readonly unschedulable?: boolean } })[];
}

export const nodes: Check = {
  id: 'nodes',
  why: 'Vault survives the failure of a zone only if each zone has enough nodes.',
  run: async (context) => {
    const { existing, network, vault } = context.environment;
    const selector = existing.cluster?.dedicatedNodes === false ? [] : ['-l', 'dedicated=vault'];
    const kubectl = await kubectlOf(context);
    const { items } = await kubectl.get<NodeList>('nodes', ...selector);
    const ready = items.filter((node) => !node.spec.unschedulable && trueCondition(node, 'Ready'));
    const counts = network.availabilityZones.map((zone) => {
      const inZone = ready.filter(({ metadata }) => metadata.labels?.['topology.kubernetes.io/zone'] === zone);
      return { zone, count: inZone.length };
    });
    const found = `ready for Vault: ${counts.map(({ zone, count }) => `${zone} ${count}`).join(', ')}`;
    const needed = Math.ceil(vault.nodes / network.availabilityZones.length);
    const short = counts.filter(({ count }) => count < needed);
    if (short.length === 0) return ok(found);
    return (short.some(({ count }) => count === 0) ? failure : warning)(
      `${found}; ${short.map(({ zone }) => zone).join(', ')} should have ${counted(needed, 'node')}`,
      existing.cluster
        ? `ask the owner of the cluster for nodes there${selector.length > 0 ? ', with the label dedicated=vault and the taint dedicated=vault:NoSchedule' : ''}`
        : `see aws eks describe-nodegroup for the groups vault-${short[0]!.zone}-…, and kubectl get nodes -l dedicated=vault`,
    );
  },
};

interface VolumeList {
  readonly items: readonly {
    readonly metadata: { readonly name: string };
    readonly spec: {
      readonly storageClassName?: string;
      readonly claimRef?: { readonly name: string };
      readonly csi?: { readonly volumeHandle: string };
    };
    readonly status: { readonly phase: string };
  }[];
}

export const volumes: Check = {
  id: 'volumes',
  why: 'A volume stays when its claim is deleted. AWS bills it, and it contains old data of Vault.',
  run: async (context) => {
    const { environment } = context;
    const kubectl = await kubectlOf(context);
    const all = await kubectl.get<VolumeList>('persistentvolumes');
    const items = all.items.filter(
      ({ spec }) => !environment.existing.cluster || spec.storageClassName === platform.storageClass,
    );
    const released = items.filter(({ status }) => status.phase === 'Released');
    const [first] = released;
    if (!first) return ok(`${counted(items.length, 'volume')}, all in use`);
    return warning(
      `not in use: ${released.map(({ metadata, spec }) => `${spec.claimRef?.name} (${metadata.name})`).join(', ')}`,
      `when nobody needs their data, for each: kubectl delete pv ${first.metadata.name}, then aws ec2 delete-volume --volume-id ${first.spec.csi?.volumeHandle}`,
    );
  },
};

interface WorkloadList {
  readonly items: readonly (KubernetesObject & {
    readonly spec?: {
      readonly template?: { readonly metadata?: Partial<KubernetesObject['metadata']> };
      readonly containers?: readonly { readonly name: string; readonly image: string }[];
    };
  })[];
}

export const releases: Check = {
  id: 'releases',
  why: 'A chart or image that differs from the program was changed by hand, or has not been deployed yet.',
  run: async (context) => {
    const { environment, stacks } = context;
    const kubectl = await kubectlOf(context);
    const workloads = await kubectl.get<WorkloadList>('deployments,statefulsets,services', '--all-namespaces');
    // Charts label the object, its pods, or both.
    const labels = workloads.items.flatMap(({ metadata, spec }) =>
      [metadata, spec?.template?.metadata].flatMap((one) => one?.labels?.['helm.sh/chart'] ?? []),
    );
    const expected = chartsOf(stacks);
    const differences = expected.flatMap(({ name, version }) => {
      // Labels cannot have a plus sign.
      if (labels.includes(`${name}-${version}`.replaceAll('+', '_'))) return [];
      const other = labels.find((label) => label.startsWith(`${name}-`) && /^v?\d/.test(label.slice(name.length + 1)));
      return `chart ${other ?? `${name} is missing`} instead of ${version}`;
    });
    const selector = 'app.kubernetes.io/name=vault,component=server';
    const { cluster, vault } = environment.existing;
    const where = cluster ? `--namespace=${platform.vaultNamespace}` : '--all-namespaces';
    const pods = vault ? { items: [] } : await kubectl.get<WorkloadList>('pods', where, '-l', selector);
    const vaultImage = imageOf(environment, 'vault');
    for (const { metadata, spec } of pods.items) {
      const image = spec?.containers?.find(({ name }) => name === 'vault')?.image;
      if (image !== vaultImage) differences.push(`${metadata.name} runs ${image} instead of ${vaultImage}`);
    }
    const { name } = environment;
    if (differences.length > 0) {
      const roll = vault ? '' : `; then run: npx strongroom roll ${name}`;
      return warning(differences.join(', '), `run: npx strongroom apply ${name}; ${restoreRelease}${roll}`);
    }
    return ok(`${counted(expected.length, 'chart')} and the image of ${counted(pods.items.length, 'pod')}`);
  },
};
