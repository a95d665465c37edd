import { resolve } from 'node:path';
import { findGoTool, type GoTool } from '../toolkit/toolchain/go-tool';
import { findPythonTool } from '../toolkit/toolchain/python-tool';
import { findSystemTool } from '../toolkit/toolchain/system-tool';
import type { MissingTool, Progress, Tool } from '../toolkit/toolchain/tool';

export interface PinnedTool extends Omit<GoTool, 'source'> {
  /** Folder whose go.mod pins it, relative to `region/pins/`. @default - the name */
  readonly folder?: string;
}

export function findPinnedTool({ folder, ...wanted }: PinnedTool, progress: Progress): Promise<Tool | MissingTool> {
  return findGoTool({ ...wanted, source: resolve(__dirname, 'pins', folder ?? wanted.name) }, progress);
}

export function findVault(): Promise<Tool | MissingTool> {
  return findSystemTool({ name: 'vault', without: 'no Vault is started' });
}

/** An older one, to be upgraded. */
export function findPreviousVault(): Promise<Tool | MissingTool> {
  return findSystemTool({ name: 'vault-previous', without: 'no Vault is upgraded' });
}

const noApiServer = 'no Kubernetes API server is started';

export function findEtcd(progress: Progress): Promise<Tool | MissingTool> {
  const module = 'go.etcd.io/etcd/server/v3';
  return findPinnedTool(
    { name: 'etcd', module, versionArgument: '--version', packages: 570, without: noApiServer },
    progress,
  );
}

/** Programs of Kubernetes, with the number of packages that a build compiles. */
const kubernetesPrograms = {
  'kube-apiserver': 2000,
  'kube-controller-manager': 2400,
  'kube-scheduler': 1400,
  'kube-proxy': 1400,
  kubelet: 1800,
  kubectl: 900,
} as const;

export function findKubernetes(
  program: keyof typeof kubernetesPrograms,
  progress: Progress,
): Promise<Tool | MissingTool> {
  const version = 'k8s.io/component-base/version';
  return findPinnedTool(
    {
      name: program,
      folder: 'kubernetes',
      module: 'k8s.io/kubernetes',
      mainPackage: `/cmd/${program}`,
      versionArgument: program === 'kubectl' ? 'version --client' : '--version',
      // Without a version, charts refuse to be installed on the API server.
      linkerValues: {
        [`${version}.gitVersion`]: 'v<version>',
        [`${version}.gitMajor`]: '1',
        [`${version}.gitMinor`]: '35',
      },
      packages: kubernetesPrograms[program],
      without: program === 'kube-apiserver' ? noApiServer : `${program} does not run`,
    },
    progress,
  );
}

export function findMoto(progress: Progress): Promise<Tool | MissingTool> {
  const run = { script: 'moto_server', module: 'moto.server' };
  return findPythonTool(
    { ...run, name: 'moto', version: '5.2.1', extras: '[server]', without: 'AWS is not emulated' },
    progress,
  );
}

export function findMariadb(): Promise<Tool | MissingTool> {
  return findSystemTool({ name: 'mariadbd', folders: ['/usr/sbin'], without: 'no MariaDB is started' });
}
