import { coerce, compare, satisfies } from 'semver';

/** Tags of images can have leading zeros. */
const loose = { loose: true };

/**
 * Compares two versions. The result is negative if `version` is older than `other`.
 *
 * A missing number counts as 0, and an edition such as `+ent` is ignored. Builds, as in `1.35.8-20260930` or `v1.20.4-eksbuild.2`, are
 * compared if both versions have one.
 */
export function compareVersions(version: string, other: string): number {
  const byRelease = compare(releaseOf(version), releaseOf(other));
  const [build, otherBuild] = [buildOf(version), buildOf(other)];
  return byRelease === 0 && build && otherBuild ? Math.sign(Number(build) - Number(otherBuild)) : byRelease;
}

/** Whether a version is certainly older. A tag such as `2.0` or `latest` can stand for `2.0.4`, so it is not older than that. */
export function isOlder(version: string, than: string): boolean {
  if (![version, than].every((text) => /^v?\d/.test(text))) return false;
  const series = /^v?\d+(\.\d+)?(?![.\d])/.exec(version)?.[0];
  if (series && satisfies(releaseOf(than), series, loose)) return false;
  return compareVersions(version, than) < 0;
}

function releaseOf(version: string): string {
  return coerce(version, loose)?.version ?? '0.0.0';
}

function buildOf(version: string): string | undefined {
  return /\d\.\d+\.\d+[.-](?:eksbuild\.)?(\d+)/.exec(version)?.[1];
}
