import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { providers } from '../../config/versions';
import { UserError } from '../../constructs/user-error';
import { lockFileName, locksText, readLocks } from '../../synth/lock-file';
import { checksumsFile } from '../../synth/provider-checksums';
import { terraformProgram } from '../../synth/terraform-program';
import { Terraform } from '../clients/terraform';
import { requireMirror } from '../clients/terraform-installation';
import type { Caller } from '../context';
import { setting } from '../machine';
import { logFolderOf, pathIn } from '../paths';
import { requireTerraform } from '../toolchain/terraform-tool';
import { writeAll } from './write-all';

export interface LockOptions {
  /** Folder of the project. Its configuration is not loaded. */
  readonly root: string;
  /** @default - Linux and macOS on both architectures */
  readonly platform?: readonly string[];
  /** Folder of a filesystem mirror, or URL of a network mirror. @default - STRONGROOM_PROVIDER_MIRROR, else the registry */
  readonly mirror?: string;
}

const usualPlatforms = ['darwin_amd64', 'darwin_arm64', 'linux_amd64', 'linux_arm64'];

/** Writes the checksums of the providers into the project. Those for the other one of Terraform and OpenTofu stay. */
export async function lockProviders(
  { io }: Pick<Caller, 'io'>,
  { root, ...options }: LockOptions,
): Promise<{ readonly file: string }> {
  const platforms = [...new Set(options.platform ?? usualPlatforms)];
  const wrong = platforms.find((platform) => !/^[a-z]+_[a-z\d]+$/.test(platform));
  if (wrong !== undefined) throw new UserError(`--platform: '${wrong}' is not a platform. Write it as linux_amd64.`);
  const { registry } = terraformProgram();
  const mirror = options.mirror ?? setting('STRONGROOM_PROVIDER_MIRROR');
  const source = mirror === undefined ? [] : [mirrorOption(mirror, registry, platforms)];
  await requireTerraform(io);

  const directory = mkdtempSync(join(tmpdir(), 'strongroom-'));
  try {
    const required = Object.entries(providers).map(([name, version]) => [name, { source: name, version }]);
    const configuration = { terraform: { required_providers: Object.fromEntries(required) } };
    writeFileSync(join(directory, 'main.tf.json'), JSON.stringify(configuration));
    io.info(`Reading ${required.length} providers for ${platforms.join(', ')} from ${mirror ?? registry}`);
    const args = [...source, ...platforms.map((platform) => `-platform=${platform}`)];
    const terraform = new Terraform({}, logFolderOf({ root }));
    await terraform.lock({ name: 'providers', directory }, args, io.info).catch((error) => {
      const fewer = mirror?.startsWith('https://')
        ? ' If the mirror lacks a platform, name those that it has with --platform.'
        : '';
      throw new UserError(`${error.message}\nNothing was written.${fewer}`);
    });
    const others = readLocks(join(root, checksumsFile)).filter(({ address }) => !address.startsWith(`${registry}/`));
    const locks = locksText([...others, ...readLocks(join(directory, lockFileName))]);
    const header = '# Written by `npx strongroom providers lock`. Each stack gets its lock file from these checksums.';
    writeAll(root, new Map([[checksumsFile, `${header}\n\n${locks}`]]));
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
  return { file: pathIn({ root }, checksumsFile) };
}

function mirrorOption(mirror: string, registry: string, platforms: readonly string[]): string {
  if (mirror.startsWith('https://')) return `-net-mirror=${mirror.replace(/\/?$/, '/')}`;
  requireMirror('--mirror', mirror, [registry]);
  requirePlatforms(mirror, registry, platforms);
  return `-fs-mirror=${resolve(mirror)}`;
}

/** @throws UserError if a folder lacks a provider for a platform. Terraform would report that the provider is not available. */
function requirePlatforms(mirror: string, registry: string, platforms: readonly string[]): void {
  const lacking = (platform: string) =>
    Object.entries(providers).flatMap(([name, version]) => {
      const layouts = [join(version, platform), `terraform-provider-${name}_${version}_${platform}.zip`];
      return layouts.some((one) => existsSync(join(mirror, registry, 'hashicorp', name, one)))
        ? []
        : `${name} ${version}`;
    });
  const missing = platforms.filter((platform) => lacking(platform).length > 0);
  if (missing.length === 0) return;
  const complete = platforms.filter((platform) => !missing.includes(platform));
  throw new UserError(
    `The mirror '${mirror}' lacks ${[...new Set(missing.flatMap(lacking))].join(', ')} for ${missing.join(', ')}. Nothing was written.\n` +
      `Add them with '${terraformProgram().command} providers mirror ${missing.map((one) => `-platform=${one}`).join(' ')}'` +
      `${complete.length > 0 ? `, or run: npx strongroom providers lock --platform ${complete.join(' ')}` : '.'}`,
  );
}
