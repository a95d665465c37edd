import { existsSync, mkdirSync, readdirSync, statfsSync } from 'node:fs';
import { totalmem } from 'node:os';
import { join, resolve } from 'node:path';
import type { SynthesizedStack } from '../synth/synthesized-stack';
import { terraformCommand, terraformProgram } from '../synth/terraform-program';
import { chartsOf, imagesOf } from '../toolkit/review/list';
import { cacheFolder } from '../toolkit/toolchain/cache';
import { output } from '../toolkit/toolchain/tool';
import { canCreateCgroups } from './cgroups';
import { csiImages } from './images/csi-images';
import { recipes, testRecipes } from './images/images';
import { ownNamespaces } from './namespaces';
import { cniFolder, downloads, imageArchives } from './programs';

/** Debian packages that a region needs, by a program of each, on PATH or with its folder. `.devcontainer/setup.sh` installs them. */
export const packages = {
  aws: 'awscli',
  conntrack: 'conntrack',
  containerd: 'containerd',
  dnsmasq: 'dnsmasq-base',
  'dumb-init': 'dumb-init',
  ip: 'iproute2',
  iptables: 'iptables',
  openssl: 'openssl',
  pg_ctlcluster: 'postgresql',
  python3: 'python3-venv',
  'redis-server': 'redis-server',
  runc: 'runc',
  [join(cniFolder, 'ptp')]: 'containernetworking-plugins',
};

/** Programs that have no package in Debian, or too old a one. */
const otherPrograms = {
  go: 'https://go.dev/doc/install',
  [terraformCommand()]: 'https://developer.hashicorp.com/terraform/install',
  vault: 'https://developer.hashicorp.com/vault/install',
} as const;

const GiB = 2 ** 30;
const memoryGiB = 8;
const diskGiB = 7;

/**
 * Lists all that this machine lacks for a region, and how to get it. Each item is a sentence. Nothing is built or started.
 *
 * @param stacks Of the environment that is deployed into the region.
 */
export async function missingRequirements(stacks: readonly SynthesizedStack[]): Promise<readonly string[]> {
  if (process.platform !== 'linux') {
    return ["This is not Linux. Use a Linux machine, or the development container of Strongroom's repository."];
  }
  return [
    ...(await missingPermissions()),
    ...missingSpace(),
    ...missingPrograms(),
    ...missingProviders(stacks),
    ...missingCharts(stacks),
    ...(await missingImages(stacks)),
  ];
}

async function missingPermissions(): Promise<readonly string[]> {
  if (process.getuid?.() !== 0) return ['Only root can create networks and containers. Use sudo.'];
  const container = 'If this is a container, start it with --privileged.';
  const missing: string[] = [];
  if ((await output('unshare', ...ownNamespaces, 'mount', '-t', 'tmpfs', 'trial', '/run')) === undefined) {
    missing.push(`This process cannot create namespaces and mount file systems. ${container}`);
  } else if ((await output('unshare', '--mount', 'sh', '-ec', overlay, 'overlay', cacheFolder)) === undefined) {
    missing.push(`${cacheFolder} cannot hold layers of containers. If this is a container, mount a volume there.`);
  }
  if (!canCreateCgroups()) missing.push(`This process cannot create cgroups for processors and memory. ${container}`);
  return missing;
}

/** Mounts one folder over another, as containerd does. The file system of a container does not allow it. */
const overlay = `mkdir -p "$1"
trial=$(mktemp -d "$1/.trial.XXXXXX")
trap 'rm -rf "$trial"' EXIT
mkdir "$trial/lower" "$trial/upper" "$trial/work" "$trial/merged"
mount -t overlay -o "lowerdir=$trial/lower,upperdir=$trial/upper,workdir=$trial/work" overlay "$trial/merged"
umount "$trial/merged"`;

function missingSpace(): readonly string[] {
  mkdirSync(cacheFolder, { recursive: true });
  const { bavail, bsize } = statfsSync(cacheFolder);
  const [free, memory] = [(bavail * bsize) / GiB, totalmem() / GiB];
  return [
    // The kernel keeps some of the memory for itself.
    ...(memory < memoryGiB * 0.9
      ? [`This machine has ${memory.toFixed(1)} GB of memory. Use one with ${memoryGiB}.`]
      : []),
    ...(free < diskGiB ? [`${cacheFolder} has ${free.toFixed(1)} GB of free disk space. Free ${diskGiB} GB.`] : []),
  ];
}

function missingPrograms(): readonly string[] {
  const folders = (process.env['PATH'] ?? '').split(':');
  const isMissing = (program: string) => !folders.some((folder) => existsSync(resolve(folder, program)));
  const missing = Object.entries(packages).flatMap(([program, name]) => (isMissing(program) ? name : []));
  return [
    ...(missing.length > 0 ? [`Packages are missing. Run apt-get install ${missing.join(' ')}.`] : []),
    ...Object.entries(otherPrograms).flatMap(([program, url]) =>
      isMissing(program) ? `${program} is not on PATH. Install it: ${url}` : [],
    ),
  ];
}

function missingProviders(stacks: readonly SynthesizedStack[]): readonly string[] {
  const wanted = stacks.flatMap(({ requiredProviders }) =>
    requiredProviders.map(({ type, config }) => `${type}/${config['version']}`),
  );
  const missing = [...new Set(wanted)].filter((provider) => {
    const [name, version] = provider.split('/');
    const folder = join(downloads.providers, terraformProgram().registry, 'hashicorp', name!);
    // terraform providers mirror writes archives, with the version in their names.
    return !existsSync(folder) || !readdirSync(folder).some((entry) => entry.includes(version!));
  });
  if (missing.length === 0) return [];
  return [
    `${downloads.providers} has no provider ${missing.join(', ')}. Run npm start. Then, in the folder of each stack in cdktf.out/stacks, run ${terraformCommand()} providers mirror ${downloads.providers}`,
  ];
}

function missingCharts(stacks: readonly SynthesizedStack[]): readonly string[] {
  const missing = chartsOf(stacks).filter(
    ({ name, version }) => ![name, `${name}-${version}.tgz`].some((entry) => existsSync(join(downloads.charts, entry))),
  );
  if (missing.length === 0) return [];
  const names = missing.map(({ name, version }) => `${name}-${version}`);
  const pull = `npx strongroom list charts ${stacks[0]!.environment.name} | xargs -L1 helm pull --destination ${downloads.charts}`;
  return [`${downloads.charts} has no chart ${names.join(', ')}. Create the folder, and run ${pull}`];
}

async function missingImages(stacks: readonly SynthesizedStack[]): Promise<readonly string[]> {
  const manifests = await Promise.all(
    imageArchives().map((file) => output('tar', '--extract', '--to-stdout', '--file', file, 'manifest.json')),
  );
  const archived = manifests.flatMap((manifest) =>
    JSON.parse(manifest ?? '[]').flatMap(({ RepoTags }: { RepoTags?: readonly string[] }) => RepoTags ?? []),
  );
  // `docker save` leaves out the registry of Docker Hub.
  const missing = [recipes.pause.name, recipes.coredns.name, ...imagesOf(stacks)]
    // cert-manager starts it for ACME challenges only.
    .filter((name) => !name.includes('acmesolver'))
    .filter((name) => ![name, name.replace(/^docker\.io\//, '')].some((one) => archived.includes(one)));
  if (missing.length === 0) return [];
  const [common, optional] = [recipes, { ...testRecipes, ...csiImages }].map((some) =>
    Object.values(some).map(({ name }) => name),
  );
  const ways: readonly (readonly [names: readonly string[], way: string])[] = [
    [missing.filter((name) => common!.includes(name)), 'Run npx strongroom images.'],
    [missing.filter((name) => optional!.includes(name)), 'Run npx strongroom images --all.'],
    [
      missing.filter((name) => ![...common!, ...optional!].includes(name)),
      'Write it there with docker save, as a .tar file.',
    ],
  ];
  return ways.flatMap(([names, way]) =>
    names.length > 0 ? `${downloads.images} has no container image ${names.join(', ')}. ${way}` : [],
  );
}
