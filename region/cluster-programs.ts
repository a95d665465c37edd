import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gatekeeperPin } from '../toolkit/review/scan/scanners';
import { finish, type MissingTool, type Progress, type Tool } from '../toolkit/toolchain/tool';
import { installPackages } from './debian-packages';
import { findPinnedTool, type PinnedTool } from './tools';

type Build = Pick<PinnedTool, 'folder' | 'module' | 'mainPackage' | 'packages' | 'tags' | 'addFiles'>;

const prometheusOperator = { folder: 'monitoring', module: 'github.com/prometheus-operator/prometheus-operator' };

/** cert-manager, Gatekeeper, Prometheus, Velero, and what EKS runs in a cluster, beside its API server, or on its nodes. */
const programs = {
  coredns: { module: 'github.com/coredns/coredns', mainPackage: './coredns', packages: 800 },
  'cert-manager': { module: 'github.com/cert-manager/cert-manager', mainPackage: './cert-manager', packages: 1300 },
  gatekeeper: { folder: gatekeeperPin.source, module: gatekeeperPin.module, packages: 1300 },
  'prometheus-operator': { ...prometheusOperator, mainPackage: '/cmd/operator', packages: 1250 },
  'prometheus-config-reloader': {
    ...prometheusOperator,
    mainPackage: '/cmd/prometheus-config-reloader',
    packages: 940,
  },
  prometheus: {
    folder: 'monitoring',
    module: 'github.com/prometheus/prometheus',
    mainPackage: '/cmd/prometheus',
    // It also finds targets in 25 clouds and registries, whose libraries take minutes to compile.
    tags: 'remove_all_sd,enable_kubernetes_sd',
    packages: 1250,
  },
  alertmanager: {
    folder: 'alertmanager',
    module: 'github.com/prometheus/alertmanager',
    mainPackage: '/cmd/alertmanager',
    packages: 690,
  },
  'kube-state-metrics': { folder: 'monitoring', module: 'k8s.io/kube-state-metrics/v2', packages: 1100 },
  'blackbox-exporter': { folder: 'monitoring', module: 'github.com/prometheus/blackbox_exporter', packages: 450 },
  velero: { folder: 'velero', module: 'github.com/vmware-tanzu/velero', mainPackage: '/cmd/velero', packages: 1700 },
  'velero-plugin-for-aws': {
    folder: 'velero',
    module: 'github.com/vmware-tanzu/velero-plugin-for-aws',
    mainPackage: '/velero-plugin-for-aws',
    packages: 900,
  },
  'eks-node': { module: 'github.com/aws/amazon-vpc-cni-k8s', mainPackage: './eks-node', packages: 330 },
  'pod-identity-webhook': { module: 'github.com/aws/amazon-eks-pod-identity-webhook', packages: 780 },
  /** It creates its custom resource definitions itself. */
  'network-policy-controller': {
    folder: 'network-policy-controller',
    module: 'github.com/aws/amazon-network-policy-controller-k8s',
    mainPackage: '/cmd',
    packages: 850,
  },
  /** Beside it: its eBPF programs. It reads them from its working directory. */
  'network-policy-agent': {
    module: 'github.com/aws/aws-network-policy-agent',
    packages: 1060,
    addFiles: compileEbpf,
  },
} satisfies Record<string, Build>;

export type ClusterProgram = keyof typeof programs;

export function findClusterProgram(name: ClusterProgram, progress: Progress): Promise<Tool | MissingTool> {
  return findPinnedTool({ folder: 'cluster', ...programs[name], name, without: `${name} does not run` }, progress);
}

/** Compiles the eBPF programs of the network policy agent, with a compiler that is deleted afterwards. Only root can do this. */
async function compileEbpf(folder: string, module: string, progress: Progress): Promise<void> {
  const root = mkdtempSync(join(tmpdir(), 'ebpf-'));
  try {
    await installPackages(['clang', 'libbpf-dev'], root, progress);
    const sources = join(root, 'src');
    mkdirSync(sources);
    for (const from of [join(module, 'pkg/ebpf/c'), join(__dirname, 'pins/cluster/ebpf')]) {
      cpSync(from, sources, { recursive: true });
    }
    const files = readdirSync(sources).filter((file) => file.endsWith('.bpf.c'));
    const headers = readdirSync(join(root, 'usr/include')).filter((name) => name.endsWith('-linux-gnu'));
    const flags = ['-target', 'bpf', '-O2', '-g', ...headers.map((name) => `-I/usr/include/${name}`)];
    await finish(['chroot', root, 'clang', ...flags, '-c', ...files.map((file) => `/src/${file}`)], progress);
    for (const file of files) cpSync(join(root, file.replace(/c$/, 'o')), join(folder, file.replace(/c$/, 'o')));
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}
