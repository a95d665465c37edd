/** Compares the numbers of two versions, such as `2.0.4` and `v1.21.1+ent`. The result is negative if `one` is older than `other`. */
export function compareVersions(one: string, other: string): number {
  const [a = '', b = ''] = [one, other].map((version) => /\d+(\.\d+)*/.exec(version)?.[0]);
  return a.localeCompare(b, 'en', { numeric: true });
}
