import { charts, images as deployed } from '../../config/versions';
import { type Image, imageName } from '../../constructs/platform/image';
import type { MissingTool, Progress, Tool } from '../../toolkit/toolchain/tool';
import { type ClusterProgram, findClusterProgram } from '../cluster-programs';
import { findKubernetes, findVault } from '../tools';

/**
 * Part of the `config` of an OCI image.
 *
 * @public The declarations of other files name it.
 */
export interface ImageConfig {
  readonly Entrypoint: readonly [string, ...string[]];
  readonly Cmd?: readonly string[];
  /** Numeric, because the kubelet cannot check `runAsNonRoot` for a name. @default - root */
  readonly User?: `${number}:${number}`;
}

/** How to build an image. */
export interface Recipe {
  /** Name with registry and tag, as pods use it. */
  readonly name: string;
  /** More names. @default - none */
  readonly aliases?: readonly string[];
  /** Program that the image is for. @default - the first Debian package */
  readonly program?: {
    readonly path: string;
    readonly find: (progress: Progress) => Promise<Tool | MissingTool>;
  };
  /** Debian packages, installed with their dependencies. @default - none */
  readonly packages?: readonly [string, ...string[]];
  /** Executable scripts by path. */
  readonly scripts?: Readonly<Record<string, string>>;
  /** Folders that the image's user owns. */
  readonly folders?: readonly string[];
  readonly config: ImageConfig;
}

const { images: certManager } = charts.certManager;
const { images: prometheus } = charts.prometheus;

export const recipes = {
  /** Holds the namespaces of a pod. For `sandbox_image` in the configuration of containerd. */
  pause: {
    name: 'registry.k8s.io/pause:3.10',
    packages: ['catatonit'],
    config: { Entrypoint: ['/usr/bin/catatonit', '-P'], User: '65535:65535' },
  },
  coredns: {
    name: 'registry.k8s.io/coredns/coredns:v1.14.3',
    program: { path: '/coredns', find: (progress) => findClusterProgram('coredns', progress) },
    config: { Entrypoint: ['/coredns'] },
  },
  vault: {
    name: imageName(deployed.vault),
    program: { path: '/bin/vault', find: findVault },
    // The sidecars of Vault's pods call pkill, which busybox-static does not have. With usr-is-merged, procps does not need Perl.
    packages: ['dumb-init', 'busybox-static', 'procps', 'usr-is-merged', 'netcat-openbsd'],
    scripts: {
      // The official image has `nc -z`, which Debian's BusyBox does not have.
      '/bin/nc': '#!/bin/sh\nexec nc.openbsd "$@"\n',
      '/usr/local/bin/docker-entrypoint.sh': `\
#!/usr/bin/dumb-init /bin/sh
command -v "$1" >/dev/null || set -- vault "$@"
exec "$@"
`,
    },
    folders: ['/vault', '/vault/config', '/vault/file', '/vault/logs'],
    // Like the official image, it has no numeric user: each pod must name one.
    config: { Entrypoint: ['docker-entrypoint.sh'], Cmd: ['server', '-dev'] },
  },
  awsCli: {
    name: imageName(deployed.awsCli),
    packages: ['awscli', 'curl', 'busybox-static'],
    config: { Entrypoint: ['aws'] },
  },
  kubectl: {
    name: imageName(deployed.kubectl),
    program: { path: '/bin/kubectl', find: (progress) => findKubernetes('kubectl', progress) },
    // For a kubectl from PATH, which can need the dynamic loader.
    packages: ['libc6'],
    config: { Entrypoint: ['/bin/kubectl'], User: '65532:65532' },
  },
  node: { name: imageName(deployed.node), packages: ['nodejs', 'busybox-static'], config: { Entrypoint: ['node'] } },
  gatekeeper: onlyProgram(charts.gatekeeper.images.image, 'gatekeeper', [], '/manager'),
  certManagerController: onlyProgram(certManager.image, 'cert-manager', ['controller']),
  certManagerWebhook: onlyProgram(certManager['webhook.image'], 'cert-manager', ['webhook']),
  certManagerInjector: onlyProgram(certManager['cainjector.image'], 'cert-manager', ['cainjector']),
  certManagerCheck: onlyProgram(certManager['startupapicheck.image'], 'cert-manager', ['startupapicheck']),
} satisfies Record<string, Recipe>;

/** Images of monitoring and backups, which a small environment leaves out. */
export const testRecipes = {
  prometheusOperator: onlyProgram(prometheus['prometheusOperator.image'], 'prometheus-operator'),
  prometheusConfigReloader: onlyProgram(
    prometheus['prometheusOperator.prometheusConfigReloader.image'],
    'prometheus-config-reloader',
  ),
  prometheus: onlyProgram(prometheus['prometheus.prometheusSpec.image'], 'prometheus'),
  alertmanager: onlyProgram(prometheus['alertmanager.alertmanagerSpec.image'], 'alertmanager'),
  kubeStateMetrics: onlyProgram(prometheus['kube-state-metrics.image'], 'kube-state-metrics'),
  blackboxExporter: onlyProgram(charts.blackboxExporter.images.image, 'blackbox-exporter'),
  velero: onlyProgram(charts.velero.images.image, 'velero', [], '/velero'),
  veleroPlugin: {
    name: imageName(deployed.veleroPlugin),
    program: {
      path: '/velero-plugin-for-aws',
      find: (progress) => findClusterProgram('velero-plugin-for-aws', progress),
    },
    packages: ['busybox-static'],
    config: { Entrypoint: ['cp', '/velero-plugin-for-aws', '/target/'], User: '65532:65532' },
  },
} satisfies Record<string, Recipe>;

function onlyProgram(image: Image, program: ClusterProgram, args: string[] = [], path = `/bin/${program}`): Recipe {
  return {
    name: imageName(image),
    program: { path, find: (progress) => findClusterProgram(program, progress) },
    config: { Entrypoint: [path, ...args], User: '65532:65532' },
  };
}
