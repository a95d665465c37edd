import { rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../../constructs/user-error';
import type { Status } from '../io';
import { cacheFolder } from './cache';
import { finish, output } from './tool';

/** Installs a package of conda-forge into an empty folder. @throws UserError if micromamba is missing, or fails. */
export async function installFromConda(name: string, version: string, folder: string, status: Status): Promise<void> {
  if ((await output('micromamba', '--version')) === undefined) throw new UserError('micromamba is not on PATH');
  status(`Installing ${name} ${version} with micromamba`);
  // Some versions of micromamba refuse a folder that exists.
  rmdirSync(folder);
  const places = ['--prefix', folder, '--root-prefix', join(cacheFolder, 'conda')];
  const source = ['--override-channels', '--channel', 'conda-forge', `${name}=${version}`];
  const failFast = { MAMBA_REMOTE_MAX_RETRIES: '1', MAMBA_REMOTE_CONNECT_TIMEOUT_SECS: '5' };
  await finish(['micromamba', 'create', '--quiet', '--yes', ...places, ...source], () => {}, failFast);
}
