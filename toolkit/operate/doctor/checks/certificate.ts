import { isIP } from 'node:net';
import { type ConnectionOptions, connect, type PeerCertificate } from 'node:tls';
import { failure, ok, warning } from '../../../../checks/compliance/finding';
import { UserError } from '../../../../constructs/user-error';
import { vaultClient } from '../../../clients/vault-connection';
import { vaultTls } from '../../../clients/vault-tls';
import { type Check, dateOf, daysUntil } from '../check';

export const certificate: Check = {
  id: 'certificate',
  why: 'When the certificate of the listener expires, no client and no other node can connect to Vault.',
  run: async (context) => {
    const { now } = context;
    const { address } = vaultClient(context);
    if (!address.startsWith('https:')) throw new UserError(`${address} does not use TLS.`);
    const { certificate, error } = await readCertificate(new URL(address), vaultTls(context.identity));
    const [from, until] = [new Date(certificate.valid_from), new Date(certificate.valid_to)];
    const fix =
      'see kubectl -n vault describe certificate vault-server, and the log of the container certificate-reloader';
    const left = (until.getTime() - now.getTime()) / (until.getTime() - from.getTime());
    if (left <= 0) return failure(`expired on ${dateOf(until)}`, fix);
    const found = `valid for ${daysUntil(until, now)} days, until ${dateOf(until)}`;
    if (error) return failure(`${found}, but not trusted: ${error}`, 'check VAULT_CACERT and the name in VAULT_ADDR');
    // It is renewed when a third of its lifetime is left (constructs/vault-server/listener-certificate.ts).
    if (left < 0.1) return failure(`${found}: its renewal has failed`, fix);
    return left < 0.3 ? warning(`${found}: its renewal is late`, fix) : ok(found);
  },
};

interface ReceivedCertificate {
  readonly certificate: PeerCertificate;
  /** Reason why clients do not trust it. @default - they trust it */
  readonly error?: string;
}

function readCertificate({ hostname, port }: URL, tls: ConnectionOptions): Promise<ReceivedCertificate> {
  const host = hostname.replace(/^\[|\]$/g, '');
  const options = { host, port: Number(port || 443), rejectUnauthorized: false, timeout: 5000 };
  // The server name cannot be an IP address.
  const servername = isIP(host) ? {} : { servername: host };
  return new Promise((resolve, reject) => {
    const socket = connect({ ...servername, ...tls, ...options }, () => {
      const certificate = socket.getPeerCertificate();
      socket.destroy();
      resolve({ certificate, ...(!socket.authorized && { error: String(socket.authorizationError) }) });
    });
    socket.once('error', ({ code, message }: NodeJS.ErrnoException) =>
      reject(new UserError(`No TLS connection to ${host} (${code ?? message}).`)),
    );
    socket.once('timeout', () => socket.destroy(new UserError('timeout after 5 s')));
  });
}
