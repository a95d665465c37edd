/** Advice for the objects of a Helm release, which an apply does not restore. */
export const restoreRelease: string =
  'after a change by hand, follow "Restore a Helm release" in docs/operation/changes.md';
