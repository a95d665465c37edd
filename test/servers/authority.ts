import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { authority, sign } from '../../region/authority';

/** Issues certificates for Vault's listener, as cert-manager would. */
export class Authority {
  /** DNS names and IP addresses. */
  names: readonly string[] = ['localhost', '127.0.0.1'];
  /** File with its certificate. */
  readonly file: string;
  readonly pem: string;

  constructor(private readonly folder: string) {
    this.file = authority(folder).certificate;
    this.pem = readFileSync(this.file, 'utf8');
  }

  /** Writes `ca.crt`, `tls.crt` and `tls.key` into `to`, over those that are there. */
  issue(to: string, seconds = 86_400): void {
    sign(this.folder, join(to, 'tls'), { names: this.names, subject: '/CN=vault', seconds });
    copyFileSync(this.file, join(to, 'ca.crt'));
  }
}
