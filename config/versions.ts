import type { Chart } from '../constructs/platform/chart';
import type { Image } from '../constructs/platform/image';

/** Node image and add-ons for a Kubernetes version. */
export interface KubernetesRelease {
  /** Last day of standard support. AWS then upgrades the cluster by itself. @default - not announced */
  readonly standardSupportEnds?: string;
  /**
   * Release of the Amazon Linux 2023 image for nodes, on x86-64 and Graviton. To find the latest, run `aws ssm get-parameter --name
   * /aws/service/eks/optimized-ami/<version>/amazon-linux-2023/x86_64/standard/recommended/release_version`.
   *
   * @see https://github.com/awslabs/amazon-eks-ami/releases
   */
  readonly nodeImage: string;
  /** To find the versions that EKS offers, run `aws eks describe-addon-versions --kubernetes-version <version>`. */
  readonly addOns: {
    readonly 'eks-pod-identity-agent': string;
    readonly 'vpc-cni': string;
    readonly 'kube-proxy': string;
    readonly coredns: string;
    readonly 'aws-ebs-csi-driver': string;
  };
  /** The Cluster Autoscaler. It simulates the scheduler, so it has the same minor version. */
  readonly autoscaler: Image;
}

/** From the oldest to the newest. */
export const kubernetesVersions = ['1.35', '1.36'] as const;

const autoscaler = (tag: string): Image => ({ repository: 'registry.k8s.io/autoscaling/cluster-autoscaler', tag });

export const kubernetes: Record<(typeof kubernetesVersions)[number], KubernetesRelease> = {
  '1.35': {
    standardSupportEnds: '2027-03-27',
    nodeImage: '1.35.8-20260930',
    addOns: {
      'eks-pod-identity-agent': 'v1.3.10-eksbuild.3',
      'vpc-cni': 'v1.22.4-eksbuild.3',
      'kube-proxy': 'v1.35.3-eksbuild.21',
      coredns: 'v1.13.2-eksbuild.21',
      'aws-ebs-csi-driver': 'v1.66.0-eksbuild.1',
    },
    autoscaler: autoscaler('v1.35.2'),
  },
  '1.36': {
    nodeImage: '1.36.4-20260930',
    addOns: {
      'eks-pod-identity-agent': 'v1.3.10-eksbuild.3',
      'vpc-cni': 'v1.22.4-eksbuild.3',
      'kube-proxy': 'v1.36.0-eksbuild.21',
      coredns: 'v1.14.3-eksbuild.16',
      'aws-ebs-csi-driver': 'v1.66.0-eksbuild.1',
    },
    autoscaler: autoscaler('v1.36.1'),
  },
};

/** Days before the end of support in which an upgrade is tested in all environments, production last. */
export const upgradeNoticeDays = 90;

/** Returns a sentence from 90 days before the end of support, or undefined. */
export function supportWarning(version: keyof typeof kubernetes, now: Date): string | undefined {
  const { standardSupportEnds: end } = kubernetes[version];
  if (!end || (Date.parse(end) - now.getTime()) / 86_400_000 >= upgradeNoticeDays) return undefined;
  return (
    `AWS supports Kubernetes ${version} until ${end}, and then upgrades the cluster at a time that you cannot choose. ` +
    'Raise cluster.kubernetesVersion before, one minor version at a time.'
  );
}

/** @returns a known problem with the versions for a Kubernetes version, and the way out. */
export function knownProblem(version: string, { addOns, nodeImage }: KubernetesRelease): string | undefined {
  if (addOns['vpc-cni'].startsWith('v1.21.0-')) {
    return 'vpc-cni 1.21.0 drops allowed traffic (aws-network-policy-agent#549, #553). Use 1.21.1 or later.';
  }
  if (!addOns['kube-proxy'].startsWith(`v${version}.`)) {
    return `kube-proxy ${addOns['kube-proxy']} is for another Kubernetes version. Use one that starts with v${version}.`;
  }
  if (!nodeImage.startsWith(`${version}.`)) {
    return `The node image ${nodeImage} is for another Kubernetes version. Use one that starts with ${version}.`;
  }
  return undefined;
}

/** Terraform providers. The CDKTF bindings were generated from older ones, so every stack names these instead. */
export const providers = { aws: '6.46.0', helm: '3.1.2', kubernetes: '3.1.0', vault: '5.9.0' } as const;

const certManagerVersion = 'v1.21.1';
const certManagerImage = (component: string) => ({
  repository: `quay.io/jetstack/cert-manager-${component}`,
  tag: certManagerVersion,
});

const vaultChart = { repository: 'https://helm.releases.hashicorp.com', name: 'vault', version: '0.34.1' } as const;
const vaultImage = { repository: 'docker.io/hashicorp/vault', tag: '2.0.4' } as const;
const externalSecretsImage = { repository: 'ghcr.io/external-secrets/external-secrets', tag: 'v2.9.0' };

/** Helm charts, with the repositories of their publishers. An environment can use a mirror or a folder instead. */
export const charts = {
  vault: vaultChart,
  certManager: {
    repository: 'oci://quay.io/jetstack/charts',
    name: 'cert-manager',
    version: certManagerVersion,
    images: {
      image: certManagerImage('controller'),
      'webhook.image': certManagerImage('webhook'),
      'cainjector.image': certManagerImage('cainjector'),
      'startupapicheck.image': certManagerImage('startupapicheck'),
      'acmesolver.image': certManagerImage('acmesolver'),
    },
  },
  vaultSecretsOperator: {
    repository: 'https://helm.releases.hashicorp.com',
    name: 'vault-secrets-operator',
    version: '1.5.0',
    images: {
      'controller.manager.image': { repository: 'docker.io/hashicorp/vault-secrets-operator', tag: '1.5.0' },
      'controller.kubeRbacProxy.image': { repository: 'quay.io/brancz/kube-rbac-proxy', tag: 'v0.22.1' },
    },
  },
  externalSecrets: {
    repository: 'https://charts.external-secrets.io',
    name: 'external-secrets',
    version: '2.9.0',
    images: {
      image: externalSecretsImage,
      'webhook.image': externalSecretsImage,
      'certController.image': externalSecretsImage,
    },
  },
  argoCd: {
    repository: 'https://argoproj.github.io/argo-helm',
    name: 'argo-cd',
    version: '10.1.1',
    images: {
      'global.image': { repository: 'quay.io/argoproj/argocd', tag: 'v3.4.19' },
      'redis.image': { repository: 'public.ecr.aws/docker/library/redis', tag: '8.2.9-alpine' },
    },
  },
  /**
   * Helm installs the custom resource definitions of this chart once, and never upgrades them. Before you apply a new version, run
   * `helm show crds aws-load-balancer-controller --repo https://aws.github.io/eks-charts --version <version> | kubectl apply --server-side -f -`.
   */
  loadBalancerController: {
    repository: 'https://aws.github.io/eks-charts',
    name: 'aws-load-balancer-controller',
    version: '3.5.0',
    images: { image: { repository: 'public.ecr.aws/eks/aws-load-balancer-controller', tag: 'v3.5.0' } },
  },
  /**
   * Helm installs the custom resource definitions of this chart once, and never upgrades them. Before you apply a new version, run
   * `helm show crds kube-prometheus-stack --repo https://prometheus-community.github.io/helm-charts --version <version> | kubectl apply
   * --server-side -f -`.
   */
  prometheus: {
    repository: 'https://prometheus-community.github.io/helm-charts',
    name: 'kube-prometheus-stack',
    version: '88.5.3',
    registryApart: true,
    images: {
      'prometheusOperator.image': { repository: 'quay.io/prometheus-operator/prometheus-operator', tag: 'v0.93.1' },
      'prometheusOperator.prometheusConfigReloader.image': {
        repository: 'quay.io/prometheus-operator/prometheus-config-reloader',
        tag: 'v0.93.1',
      },
      'prometheus.prometheusSpec.image': { repository: 'quay.io/prometheus/prometheus', tag: 'v3.14.0-distroless' },
      'alertmanager.alertmanagerSpec.image': { repository: 'quay.io/prometheus/alertmanager', tag: 'v0.34.0' },
      'kube-state-metrics.image': {
        repository: 'registry.k8s.io/kube-state-metrics/kube-state-metrics',
        tag: 'v2.20.0',
      },
      'grafana.image': { repository: 'docker.io/grafana/grafana', tag: '13.2.0' },
      'grafana.sidecar.image': { repository: 'quay.io/kiwigrid/k8s-sidecar', tag: '2.10.1' },
    },
  },
  blackboxExporter: {
    repository: 'https://prometheus-community.github.io/helm-charts',
    name: 'prometheus-blackbox-exporter',
    version: '11.17.2',
    registryApart: true,
    images: { image: { repository: 'quay.io/prometheus/blackbox-exporter', tag: 'v0.28.0' } },
  },
  autoscaler: { repository: 'https://kubernetes.github.io/autoscaler', name: 'cluster-autoscaler', version: '9.59.0' },
  /** Helm never upgrades the custom resource definitions of this chart either. */
  velero: {
    repository: 'https://vmware-tanzu.github.io/helm-charts',
    name: 'velero',
    version: '12.1.0',
    images: { image: { repository: 'docker.io/velero/velero', tag: 'v1.18.1' } },
  },
  falco: {
    repository: 'https://falcosecurity.github.io/charts',
    name: 'falco',
    version: '9.1.0',
    registryApart: true,
    images: { image: { repository: 'docker.io/falcosecurity/falco', tag: '0.44.1' } },
  },
  fluentBit: {
    repository: 'https://aws.github.io/eks-charts',
    name: 'aws-for-fluent-bit',
    version: '0.2.0',
    images: { image: { repository: 'public.ecr.aws/aws-observability/aws-for-fluent-bit', tag: '3.4.15' } },
  },
  /** Helm never upgrades the custom resource definitions of this chart either. */
  csiDriver: {
    repository: 'https://kubernetes-sigs.github.io/secrets-store-csi-driver/charts',
    name: 'secrets-store-csi-driver',
    version: '1.5.5',
    images: {
      'linux.image': { repository: 'registry.k8s.io/csi-secrets-store/driver', tag: 'v1.5.5' },
      'linux.registrarImage': { repository: 'registry.k8s.io/sig-storage/csi-node-driver-registrar', tag: 'v2.13.0' },
      'linux.livenessProbeImage': { repository: 'registry.k8s.io/sig-storage/livenessprobe', tag: 'v2.15.0' },
    },
  },
  csiProvider: {
    ...vaultChart,
    images: {
      'csi.image': { repository: 'docker.io/hashicorp/vault-csi-provider', tag: '1.7.4' },
      'csi.agent.image': vaultImage,
    },
  },
  /** Helm never upgrades the custom resource definitions of this chart either. */
  gatekeeper: {
    repository: 'https://open-policy-agent.github.io/gatekeeper/charts',
    name: 'gatekeeper',
    version: '3.23.1',
    images: { image: { repository: 'docker.io/openpolicyagent/gatekeeper', tag: 'v3.23.1' } },
  },
} as const;

/** Container images. Their names include the registry, because admission policies approve registries. */
export const images = {
  vault: vaultImage,
  awsCli: { repository: 'public.ecr.aws/aws-cli/aws-cli', tag: '2.36.44' },
  veleroPlugin: { repository: 'docker.io/velero/velero-plugin-for-aws', tag: 'v1.14.3' },
  node: { repository: 'public.ecr.aws/docker/library/node', tag: '24.19.0-alpine' },
  kubectl: { repository: 'registry.k8s.io/kubectl', tag: 'v1.35.4' },
} as const;

/** Repositories of all images above. */
export const imageRepositories: readonly string[] = [
  ...new Set(
    [
      ...Object.values(images),
      ...Object.values<Chart>(charts).flatMap((chart) => Object.values(chart.images ?? {})),
      kubernetes[kubernetesVersions[0]].autoscaler,
    ].map(({ repository }) => repository),
  ),
];
