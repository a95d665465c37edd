import type { Duration } from '../vault/duration';
import type { PkiKey } from '../vault/engines/pki-key';
import type { Workload } from '../vault/workload';

/** What a secrets engine has to deliver. */
export interface Source {
  /** `creds` are users that end with their lease. Of `static-creds`, Vault changes the password. */
  readonly kind: 'kv' | 'creds' | 'static-creds' | 'certificate';
  readonly mount: string;
  /** Path in the mount, or role of a certificate. */
  readonly path: string;
  readonly fields: readonly string[];
  /** Certificates only. */
  readonly certificate?: { readonly names: readonly string[]; readonly ttl: Duration; readonly key: PkiKey };
}

/** What each way of delivery needs from a `Delivery`. */
export interface Delivered {
  readonly workload: Workload;
  readonly source: Source;
  /** Name of the Kubernetes Secret, or of the volume in memory. */
  readonly secret: string;
  readonly fields: readonly string[];
  readonly onChange: 'restart' | 'reloads-itself';
}
