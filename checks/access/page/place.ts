import type { PageData } from './facts';

/** What the page shows. It is in the fragment of the address, so that links can be shared. */
export interface Place {
  /** Name of a principal. */
  readonly who?: string;
  /** A secret, such as `kgc/api-credentials`. */
  readonly secret?: string;
  readonly view?: 'changes';
  /** Only this environment. @default - all */
  readonly env?: string;
}

/** What every part of the page gets. The reports are those of the chosen environments. */
export interface PartProps extends PageData {
  readonly place: Place;
}

export function placeAt(fragment: string): Place {
  return Object.fromEntries(new URLSearchParams(fragment.replace(/^#/, '')));
}

/** Keeps `/` readable, which needs no escape in a fragment. */
export function linkTo(place: Place): string {
  const given = Object.entries(place).filter(([, value]) => value);
  return `#${new URLSearchParams(given).toString().replaceAll('%2F', '/')}`;
}
