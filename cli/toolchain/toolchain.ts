import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { UserError } from '../../constructs/user-error';
import { Child } from '../clients/process';
import { terraformVersion } from '../clients/terraform';
import { findGoTool } from './go-tool';
import { findPythonTool } from './python-tool';
import { findSystemTool } from './system-tool';

/** A program that a local run starts. */
export interface Tool {
  readonly name: string;
  readonly command: readonly [string, ...string[]];
  readonly version: string;
  readonly from: 'PATH' | 'cache' | 'disk';
}

/** A program that could not be had: what is left out without it, and how to get it. */
export interface MissingTool {
  readonly name: string;
  readonly sentence: string;
}

/** Told what a build or an installation is doing, line by line. */
export type Progress = (line: string) => void;

/** From PATH only. */
export async function findTerraform(): Promise<Tool | MissingTool> {
  const name = 'terraform';
  return terraformVersion().then(
    (version) => ({ name, command: [name], version, from: 'PATH' }) as const,
    ({ message }: Error) => ({ name, sentence: message }),
  );
}

const vault = { module: 'github.com/hashicorp/vault', packages: 2600 };

export function findVault(progress: Progress): Promise<Tool | MissingTool> {
  return findGoTool({ ...vault, name: 'vault', versionArgument: 'version', without: 'no Vault is started' }, progress);
}

/** An older one, to be upgraded. */
export function findPreviousVault(progress: Progress): Promise<Tool | MissingTool> {
  return findGoTool({ ...vault, name: 'vault-previous', without: 'no Vault is upgraded' }, progress);
}

const noApiServer = 'no Kubernetes API server is started';

export function findEtcd(progress: Progress): Promise<Tool | MissingTool> {
  const module = 'go.etcd.io/etcd/server/v3';
  return findGoTool(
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
  return findGoTool(
    {
      name: program,
      folder: 'kubernetes',
      module: 'k8s.io/kubernetes',
      mainPackage: `/cmd/${program}`,
      ...(program === 'kube-apiserver' && { versionArgument: '--version' }),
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

export function findCheckov(progress: Progress): Promise<Tool | MissingTool> {
  const run = { script: 'checkov', module: 'checkov.main' };
  return findPythonTool(
    { ...run, name: 'checkov', version: '3.3.13', extras: '', without: 'its checks are not made' },
    progress,
  );
}

export function findPostgres(): Promise<Tool | MissingTool> {
  return findSystemTool({
    name: 'postgres',
    beside: ['initdb', 'psql'],
    folders: ['/usr/lib/postgresql/*/bin'],
    without: 'no PostgreSQL is started',
  });
}

export function findRedis(): Promise<Tool | MissingTool> {
  return findSystemTool({ name: 'redis-server', without: 'no Redis is started' });
}

export function findMariadb(): Promise<Tool | MissingTool> {
  return findSystemTool({ name: 'mariadbd', folders: ['/usr/sbin'], without: 'no MariaDB is started' });
}

/** What a program prints, or undefined where it does not run or fails. */
export async function output(program: string, ...args: string[]): Promise<string | undefined> {
  const { stdout } = await promisify(execFile)(program, args, { timeout: 60_000 }).catch(() => ({ stdout: undefined }));
  return stdout?.trim();
}

/**
 * Runs a step of a build or an installation.
 *
 * @param variables Added to the environment.
 * @throws UserError with its last lines when it fails.
 */
export async function finish(
  command: readonly [string, ...string[]],
  progress: Progress,
  variables: NodeJS.ProcessEnv = {},
): Promise<void> {
  const name = command.slice(0, 2).join(' ');
  const env = { ...process.env, ...variables };
  const lines: string[] = [];
  const onLine = (line: string) => {
    lines.push(line);
    progress(line);
  };
  const code = await new Child({ name, command, env, logFile: '/dev/null', onLine }).exitCode;
  if (code !== 0) throw new UserError([`'${name}' failed with ${code}`, ...lines.slice(-3)].join('; '));
}
