import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { cacheFolder, intoCache } from '../../../toolkit/toolchain/cache';
import { finish, type Progress } from '../../../toolkit/toolchain/tool';

const packages = ['prometheus', 'prometheus-alertmanager', 'prometheus-blackbox-exporter'] as const;

/** Programs of these packages. */
export type PrometheusTool = (typeof packages)[number] | 'promtool' | 'amtool';

const name = 'prometheus';

/** Path of a program, once it is downloaded. */
export const prometheusTool = (tool: PrometheusTool) => join(cacheFolder, name, 'usr/bin', tool);

/**
 * Downloads the Debian packages of Prometheus once, and unpacks them. Nothing is installed.
 *
 * @returns paths of their programs, or a sentence that says why there are none.
 */
export async function findPrometheusTools(
  progress: Progress = () => {},
): Promise<((tool: PrometheusTool) => string) | string> {
  try {
    if (!existsSync(join(cacheFolder, name))) {
      await intoCache(name, async (folder) => {
        // A new machine has no package lists.
        const lists = join(folder, '.lists');
        mkdirSync(join(lists, 'partial'), { recursive: true });
        const options = ['-o', `Dir::State::Lists=${lists}`, '-o', 'APT::Sandbox::User=root'];
        await finish(['apt-get', ...options, 'update'], progress);
        await finish(
          ['sh', '-ec', 'cd "$1"; shift; apt-get "$@"', 'sh', folder, ...options, 'download', ...packages],
          progress,
        );
        for (const file of readdirSync(folder).filter((one) => one.endsWith('.deb'))) {
          await finish(['dpkg-deb', '--extract', join(folder, file), folder], progress);
          rmSync(join(folder, file));
        }
        rmSync(lists, { recursive: true });
      });
    }
    return prometheusTool;
  } catch (error) {
    return `Debian's packages of Prometheus cannot be downloaded: ${(error as Error).message}`;
  }
}
