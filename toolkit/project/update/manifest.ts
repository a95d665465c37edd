// The package.json of a project.
import { compareVersions } from '../../../config/compare-versions';
import { UserError } from '../../../constructs/user-error';

type Versions = Readonly<Record<string, string>>;

/** The fields of a package.json that commands read. All others stay as they are. */
export interface Manifest {
  readonly name?: string;
  readonly version?: string;
  readonly type?: string;
  readonly scripts?: Versions;
  readonly dependencies?: Versions;
  readonly devDependencies?: Versions;
  readonly peerDependencies?: Versions;
  readonly [field: string]: unknown;
}

const sections = ['dependencies', 'devDependencies'] as const;

/** Packages that a project gets in the versions that Strongroom is tested with, besides its peers. */
const tools = ['@types/jest', '@types/node', 'cdktf-cli', 'jest', 'tsx', 'typescript'];

/** Only projects use it. */
const tsJest = { 'ts-jest': '29.4.15' };

/** @throws UserError if the text is not a JSON object. */
export function parseManifest(text: string): Manifest {
  try {
    const manifest = JSON.parse(text.replace(/^\uFEFF/, ''));
    if (manifest?.constructor === Object) return manifest;
  } catch {
    // npm explains the mistake.
  }
  throw new UserError('package.json is not a JSON object. Correct it: npm install shows the mistake.');
}

/** @param before The text that it replaces, whose indentation stays. */
export function manifestText(manifest: Manifest, before = ''): string {
  return `${JSON.stringify(manifest, null, /^[ \t]+(?=")/m.exec(before)?.[0] ?? 2)}\n`;
}

/** Returns the version of a package that a manifest asks for. */
export function versionIn(manifest: Manifest, name: string): string | undefined {
  return manifest.dependencies?.[name] ?? manifest.devDependencies?.[name];
}

/**
 * Adds what a project needs and `own` does not have. Only the dependency on Strongroom is replaced.
 *
 * @param tarball Path of Strongroom in the project.
 */
export function completedManifest(own: Manifest, library: Manifest, tarball: string): Manifest {
  const missing = (versions: Versions) => Object.entries(versions).filter(([name]) => !versionIn(own, name));
  // `npm init` writes a script that only fails.
  const scripts = Object.entries(own.scripts ?? {}).filter(([, script]) => !script.includes('no test specified'));
  const completed = {
    ...own,
    private: own['private'] ?? true,
    scripts: { start: 'strongroom synth', test: 'jest', ...Object.fromEntries(scripts) },
    dependencies: sorted(own.dependencies, missing(tested(library, peersOf(library)))),
    devDependencies: sorted(own.devDependencies, missing({ ...tested(library, tools), ...tsJest })),
    // They work without their install scripts, as they do in pipelines.
    allowScripts: own['allowScripts'] ?? library['allowScripts'],
  };
  return withVersions(completed, { strongroom: `file:${tarball}` });
}

/**
 * Returns the versions that change with Strongroom. A package follows if the project has the version that was tested before. A peer also
 * follows if the project's own choice is older than the version that is tested now.
 */
export function followingVersions(own: Manifest, before: Manifest, now: Manifest): Versions {
  const peers = peersOf(now);
  const follows = ([name, version]: readonly [string, string]) => {
    const current = versionIn(own, name);
    if (current === undefined) return peers.includes(name);
    if (current === version) return false;
    const lowest = /^[~^]?(\d[\d.]*)$/.exec(current)?.[1];
    const isOlder = lowest !== undefined && compareVersions(lowest, version) < 0;
    return current === versionIn(before, name) || (isOlder && [...peers, 'cdktf-cli'].includes(name));
  };
  return Object.fromEntries(Object.entries(tested(now, [...peers, ...tools])).filter(follows));
}

/** Sets each version in the section that has the package, else in `dependencies`. */
export function withVersions(own: Manifest, versions: Versions): Manifest {
  const sectionOf = (name: string) => sections.find((section) => own[section]?.[name]) ?? 'dependencies';
  const changed = sections.flatMap((section) => {
    const entries = Object.entries(versions).filter(([name]) => sectionOf(name) === section);
    return entries.length > 0 ? [[section, sorted(own[section], entries)]] : [];
  });
  return { ...own, ...Object.fromEntries(changed) };
}

function peersOf({ peerDependencies = {} }: Manifest): readonly string[] {
  return Object.keys(peerDependencies);
}

function tested(library: Manifest, names: readonly string[]): Versions {
  const entries = names.map((name) => [name, versionIn(library, name) ?? library.peerDependencies?.[name]]);
  return Object.fromEntries(entries.filter(([, version]) => version !== undefined));
}

/** In the order that npm keeps. */
function sorted(versions: Versions = {}, added: readonly (readonly [string, string])[] = []): Versions {
  const entries = Object.entries({ ...versions, ...Object.fromEntries(added) });
  return Object.fromEntries(entries.sort(([a], [b]) => a.localeCompare(b, 'en')));
}
