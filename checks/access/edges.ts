import { authKind, engineKind } from '../../constructs/vault/internal/kinds/lookup';
import type { Endpoint } from '../../constructs/vault/internal/kinds/paths';
import type { Mount } from './mounts';

/** A request that lets a principal escalate its privileges. */
export interface Edge extends Endpoint {
  /** The privilege. Completes "can …". */
  readonly power: string;
}

/** The edges of these mounts, with full paths. */
export function edgesOf(mounts: readonly Mount[]): readonly Edge[] {
  return mounts.flatMap(({ path: mount, type, namespace = '' }) => {
    const { escalations } = mount.startsWith(`${namespace}auth/`) ? authKind(type) : engineKind(type);
    return Object.entries(escalations).flatMap(([power, endpoints]) =>
      endpoints.map((endpoint) => ({ ...endpoint, power, path: `${mount}/${endpoint.path}` })),
    );
  });
}
