import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { Child } from '../../toolkit/clients/process';
import { freePort, isTaken } from './port';

const SSHD = '/usr/sbin/sshd';

/** Why {@link startSshd} cannot work here. */
export const withoutSshd = !existsSync(SSHD) && `there is no ${SSHD}: install openssh-server`;

/** Starts an SSH server on loopback that accepts only certificates of one CA, and runs only `id -un`. */
export async function startSshd(folder: string, caPublicKey: string) {
  const file = (name: string) => join(folder, name);
  const port = await freePort();
  for (const key of ['host', 'client']) execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', file(key)]);
  writeFileSync(file('ca.pub'), caPublicKey);
  writeFileSync(file('known_hosts'), `[127.0.0.1]:${port} ${readFileSync(file('host.pub'))}`);
  // Debian's service creates this folder, which sshd needs as root.
  if (userInfo().uid === 0) mkdirSync('/run/sshd', { recursive: true });
  const options = (all: object) => Object.entries(all).map(([name, value]) => `-o${name}=${value}`);
  const settings = options({
    ListenAddress: `127.0.0.1:${port}`,
    HostKey: file('host'),
    TrustedUserCAKeys: file('ca.pub'),
    AuthorizedKeysFile: 'none',
    AuthenticationMethods: 'publickey',
    ForceCommand: 'id -un',
    DisableForwarding: 'yes',
    PidFile: 'none',
  });
  const server = new Child({
    name: 'sshd',
    command: [SSHD, '-De', '-f', '/dev/null', ...settings],
    env: {},
    cwd: folder,
    logFile: file('sshd.log'),
  });
  await server.untilReady(() => isTaken(port), 60);
  return {
    clientPublicKey: readFileSync(file('client.pub'), 'utf8'),
    /** Logs in as the user of this process, with a certificate for the client's key. */
    logIn: (certificate: string) => {
      writeFileSync(file('client-cert.pub'), certificate);
      const client = options({
        IdentityFile: file('client'),
        IdentityAgent: 'none',
        UserKnownHostsFile: file('known_hosts'),
        BatchMode: 'yes',
        Port: port,
      });
      return spawnSync('ssh', ['-T', '-F', '/dev/null', ...client, '127.0.0.1'], { encoding: 'utf8', timeout: 60_000 });
    },
    stop: () => server.stop(),
  };
}
