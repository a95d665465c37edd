import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cacheFolder, intoCache } from './cache';
import { finish, type MissingTool, output, type Progress, type Tool } from './tool';

export interface GoTool {
  /** Name on PATH and in the cache. */
  readonly name: string;
  /** Absolute path of the folder whose go.mod pins it. */
  readonly source: string;
  /** The module that is pinned. */
  readonly module: string;
  /** Main package below the module's root, for example `/cmd`. Or a package of ours in `source`, for example `./coredns`. @default - the root */
  readonly mainPackage?: string;
  /** Arguments that print the version of the program on PATH. @default - PATH is not searched: only the pinned version will do */
  readonly versionArgument?: string;
  /** For the linker, beyond leaving out symbols: values of string variables, `<version>` standing for the pinned one. @default - none */
  readonly linkerValues?: Readonly<Record<string, string>>;
  /** Build tags, separated by commas. @default - none */
  readonly tags?: string;
  /** Puts files beside the program. `module` is the folder with the sources of the module. @default - there are none */
  readonly addFiles?: (folder: string, module: string, progress: Progress) => Promise<void>;
  /** How many packages a build compiles, about, to say how far it is. */
  readonly packages: number;
  /** What is left out where it cannot be had. */
  readonly without: string;
}

/** Finds a program on PATH, in any version, if `versionArgument` is set. Else builds the pinned version once, which takes minutes. */
export async function findGoTool(wanted: GoTool, progress: Progress): Promise<Tool | MissingTool> {
  const { name, module, mainPackage = '', versionArgument, linkerValues = {}, tags = '', packages, without } = wanted;
  const onPath = versionArgument && versionIn(await output(name, ...versionArgument.split(' ')));
  if (onPath) return { name, command: [name], version: onPath, from: 'PATH' };

  const { source } = wanted;
  const goMod = readFileSync(join(source, 'go.mod'), 'utf8');
  const pinned = new RegExp(`${module} v(\\S+)`).exec(goMod)![1]!;
  const isOurs = mainPackage.startsWith('./');
  const cached = `${name}-${pinned}${isOurs ? `-${revision(join(source, mainPackage))}` : ''}`;
  const binary = join(cacheFolder, cached, name);
  if (!existsSync(binary)) {
    if (!(await output('go', 'version'))) {
      const [missing, install] = versionArgument ? [`neither ${name} nor go is`, 'one of them'] : ['go is not', 'it'];
      return { name, sentence: `${missing} on PATH, so ${without}; install ${install}` };
    }
    let compiled = 0;
    // `-v` prints a line for each package.
    const count = (line: string) =>
      progress(line.startsWith('go: ') ? line : `${++compiled} of about ${packages} packages compiled`);
    try {
      await intoCache(cached, async (folder) => {
        const values = Object.entries(linkerValues).map(
          ([variable, value]) => `-X ${variable}=${value.replace('<version>', pinned)}`,
        );
        const linker = ['-s -w', ...values].join(' ');
        // The linker drops debug information, so the compiler need not write it.
        const flags = ['-v', '-trimpath', `-tags=${tags}`, '-gcflags=all=-dwarf=false', `-ldflags=${linker}`];
        const built = isOurs ? mainPackage : module + mainPackage;
        const variables = { CGO_ENABLED: '0', GOGC: '400' };
        await finish(['go', 'build', '-C', source, ...flags, '-o', join(folder, name), built], count, variables);
        const sources = wanted.addFiles && (await output('go', 'list', '-C', source, '-m', '-f', '{{.Dir}}', module));
        if (sources) await wanted.addFiles?.(folder, sources, progress);
      });
    } catch (error) {
      return { name, sentence: `${name} could not be built, so ${without}: ${(error as Error).message}` };
    }
  }
  return { name, command: [binary], version: pinned, from: 'cache' };
}

/** Changes with the files of `folder`. */
function revision(folder: string): string {
  const hash = createHash('sha256');
  for (const file of readdirSync(folder).sort()) hash.update(readFileSync(join(folder, file)));
  return hash.digest('hex').slice(0, 8);
}

function versionIn(text = ''): string | undefined {
  return /\d+\.\d+\.\d+[\w.+-]*/.exec(text)?.[0];
}
