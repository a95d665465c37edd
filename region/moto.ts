import { join } from 'node:path';
import { Child } from '../toolkit/clients/process';
import type { KeyPair } from './authority';

export interface MotoProps {
  /** Program with its first arguments. */
  readonly command: readonly [string, ...string[]];
  readonly account: string;
  readonly address: string;
  readonly port: number;
  /** @default - plain HTTP */
  readonly tls?: KeyPair;
  readonly logFile: string;
}

/** Starts moto, which emulates an AWS account and keeps it in memory. */
export function startMoto({ command, account, address, port, tls, logFile }: MotoProps): Child {
  const encryption = tls ? ['-s', '-c', tls.certificate, '-k', tls.key] : [];
  return new Child({
    name: 'moto',
    command: [...command, '-H', address, '-p', String(port), ...encryption],
    env: {
      ...process.env,
      MOTO_ACCOUNT_ID: account,
      // Without this AWS's own managed policies do not exist, and their attachments fail.
      MOTO_IAM_LOAD_MANAGED_POLICIES: 'true',
      PYTHONPATH: join(__dirname, 'moto-fixes'),
    },
    logFile,
  });
}
