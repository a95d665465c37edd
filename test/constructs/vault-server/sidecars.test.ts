import { spawn, spawnSync } from 'node:child_process';
import {
  chmodSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { folders } from '../../../constructs/vault-server/names';
import { auditRotation, auditUpload, certificateReloader } from '../../../constructs/vault-server/sidecars';
import type { Container } from '../../../constructs/vault-server/vault-values';
import { testUnless } from '../../conditions';

interface SidecarRun {
  /** Initial files in the folder that the container mounts. */
  readonly files: Readonly<Record<string, string>>;
  /** A shell command for each call of `sleep`, in that folder. After the last one, the script ends. */
  readonly pauses: readonly string[];
  /** Shell scripts that replace programs of this machine. */
  readonly programs: Readonly<Record<string, string>>;
  /** Size of a new file system that the folder becomes, such as `256k`. @default - the folder is on that of this machine */
  readonly size?: string;
}

/** Runs a command that may mount file systems, which vanish with it. */
const mayMount = ['unshare', '--map-root-user', '--mount'] as const;
const cannotMount =
  spawnSync(mayMount[0], [...mayMount.slice(1), 'mount', '-t', 'tmpfs', 'none', tmpdir()]).status !== 0;
if (cannotMount)
  console.warn('The sidecars are not tested with a full volume: unshare may not mount file systems here.');

/** Runs the script of a sidecar. @returns its folder, and its calls of `sleep` and of `programs` in order. */
function runSidecar({ args, env = [], volumeMounts }: Container, { files, pauses, programs, size }: SidecarRun) {
  const [bin, folder] = [mkdtempSync(join(tmpdir(), 'bin-')), mkdtempSync(join(tmpdir(), 'sidecar-'))];
  const log = join(bin, 'log');
  writeFileSync(log, '');
  const program = (name: string, body: string) => {
    writeFileSync(join(bin, name), `#!/bin/sh\n${body}\n`);
    chmodSync(join(bin, name), 0o755);
  };
  const logged = (name: string) => `echo ${name} "$@" >> ${log}`;
  for (const [name, body] of Object.entries(programs)) program(name, `CALLS=${log}; ${logged(name)}\n${body}`);
  const cases = pauses.map((line, index) => `${index + 1}) ${line || ':'} ;;`);
  const count = `case $(grep -c ^sleep ${log}) in`;
  program('sleep', [logged('sleep'), `cd ${folder}`, count, ...cases, '*) exit 1 ;;', 'esac'].join('\n'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const variables = Object.fromEntries(env.map(({ name: variable, value }) => [variable, value]));
  const mount = size
    ? [...mayMount, '/bin/sh', '-ec', `mount -t tmpfs -o size=${size} none ${folder}; exec "$0" "$@"`]
    : [];
  const [shell, ...rest] = [...mount, '/bin/sh', '-ec', args[0]!.replaceAll(volumeMounts[0]!.mountPath, folder)];
  spawnSync(shell!, rest, {
    env: { ...variables, HOSTNAME: 'vault-2', PATH: `${bin}:${process.env['PATH']}` },
    timeout: 10_000,
  });
  return { folder, calls: readFileSync(log, 'utf8').trim().split('\n') };
}

const HUP = 'pkill -HUP -f ^vault server';

describe('certificate reloader', () => {
  const container = certificateReloader('vault:1', 'tls');
  const PAUSE = 'sleep 30';

  function run(pauses: readonly string[], pkill = ':'): readonly string[] {
    return runSidecar(container, { files: { 'tls.crt': 'first' }, pauses, programs: { pkill } }).calls;
  }

  test('Vault reloads each certificate once, within half a minute', () => {
    expect(run(['', '', 'echo second > tls.crt', ''])).toEqual([PAUSE, HUP, PAUSE, PAUSE, HUP, PAUSE, PAUSE]);
  });

  test('a certificate that changed while the sidecar did not run is reloaded when it starts', () => {
    expect(run([''])).toEqual([PAUSE, HUP, PAUSE]);
  });

  test('the signal is repeated until Vault runs', () => {
    const missTwice = '[ $(grep -c ^pkill $CALLS) -gt 2 ]';
    expect(run(['', '', ''], missTwice)).toEqual([PAUSE, HUP, PAUSE, HUP, PAUSE, HUP, PAUSE]);
  });

  test('the signal reaches the server, and no other vault command in the pod', () => {
    // Shells with the name of Vault. Each waits for input in a script with the name of a command.
    const bin = mkdtempSync(join(tmpdir(), 'vault-'));
    symlinkSync('/bin/sh', join(bin, 'vault'));
    const [server, restore] = ['server', 'operator'].map((command) => {
      writeFileSync(join(bin, command), 'read line');
      return spawn('vault', [command], { cwd: bin, env: { PATH: bin } });
    });
    run([''], `shift; pgrep "$@" > ${bin}/found`);
    server?.kill();
    restore?.kill();
    const found = readFileSync(join(bin, 'found'), 'utf8').split('\n');
    expect(found).toContain(`${server?.pid}`);
    expect(found).not.toContain(`${restore?.pid}`);
  });

  test('the sidecar can read the certificate and write nothing', () => {
    expect(container.volumeMounts).toEqual([{ name: 'tls', mountPath: folders.tls, readOnly: true }]);
    expect(container.securityContext.readOnlyRootFilesystem).toBe(true);
  });
});

const trail = { bucket: 'logs', folder: 'prod', region: 'ap-southeast-1', awsImage: 'aws:1' };
const auditLog = { volume: 'audit', folder: '/vault/audit', sizeGiB: 20, trail };

describe('audit log rotation', () => {
  const container = auditRotation('vault:1', auditLog);

  /** @param full Percentage of the volume in use while there are more than `above` uploaded logs. */
  function run(pauses: readonly string[], files: Readonly<Record<string, string>>, full = { percent: 10, above: 0 }) {
    const { folder, calls } = runSidecar(container, {
      files,
      pauses: ['mv sent-* uploaded 2>/dev/null || true', ...pauses],
      programs: {
        date: 'echo 20261122T000000Z',
        stat: '[ -f large ] && echo 1073741824 || exec /usr/bin/env -i /usr/bin/stat "$@"',
        pkill: '[ -f standby ] || touch audit.log',
        df: `percent=10; [ $(ls uploaded | wc -l) -gt ${full.above} ] && percent=${full.percent}; printf 'Filesystem\\n/dev/x 1 1 1 %s%% /\\n' $percent`,
      },
    });
    const logs = (path: string) => readdirSync(join(folder, path)).filter((name) => /^(audit|sent)/.test(name));
    const modes = logs('.').map((name) => statSync(join(folder, name)).mode & 0o077);
    const text = (name: string) => gunzipSync(readFileSync(join(folder, name))).toString();
    return {
      logs: logs('.'),
      uploaded: logs('uploaded'),
      modes,
      text,
      signals: calls.filter((call) => call === HUP).length,
    };
  }
  const closed = 'audit-20261122T000000Z.log.gz';

  test('the log is closed after five minutes, and Vault opens a new one', () => {
    expect(run(['', '', ''], { 'audit.log': 'one' })).toMatchObject({ logs: ['audit.log'], signals: 0 });
    const { logs, text, signals } = run(['', '', '', '', ''], { 'audit.log': 'one' });
    expect([logs, text(closed), signals]).toEqual([[closed, 'audit.log'], 'one', 1]);
  });

  test('a log that fills a twentieth of its volume is closed at once', () => {
    expect(run(['touch large', 'rm large'], { 'audit.log': 'much' })).toMatchObject({ logs: [closed, 'audit.log'] });
  });

  test('only Vault can read a closed log, as before', () => {
    expect(run(['touch large', 'rm large'], { 'audit.log': 'much' }).modes[0]).toBe(0);
  });

  test('what Vault writes before it gets the signal is kept', () => {
    const { text } = run(['touch large', 'echo " and two" >> audit-20261122T000000Z.log'], { 'audit.log': 'one' });
    expect(text(closed)).toBe('one and two\n');
  });

  test('a log that was renamed when the container ended is closed after its restart', () => {
    const { logs, signals } = run([''], { 'audit-20261121T235959Z.log': 'left' });
    expect([logs, signals]).toEqual([['audit-20261121T235959Z.log.gz', 'audit.log'], 1]);
  });

  test('a node that no longer leads closes its last log once', () => {
    const { logs, signals } = run(['touch large', '', '', ''], { 'audit.log': 'last', standby: '' });
    expect([logs, signals]).toEqual([[closed], 1]);
  });

  test('while the volume is full, the oldest uploaded logs are deleted, and never one that is not uploaded', () => {
    const sent = Object.fromEntries([1, 2, 3].map((day) => [`sent-2026110${day}`, '']));
    const waiting = { 'audit-20261101T000000Z.log.gz': '', 'audit.log': 'now' };
    expect(run([''], { ...sent, ...waiting }, { percent: 80, above: 1 }).uploaded).toEqual(['sent-20261103']);
    const { logs, uploaded } = run([''], { ...sent, ...waiting }, { percent: 99, above: -1 });
    expect([logs, uploaded]).toEqual([Object.keys(waiting), []]);
  });
});

testUnless(cannotMount && 'only root can mount a small volume')(
  'a log on a full volume is uploaded without being compressed, and makes room',
  () => {
    const out = mkdtempSync(join(tmpdir(), 'out-'));
    const [rotation, upload] = [auditRotation('vault:1', auditLog), auditUpload(auditLog)];
    const fill = `head -c 100000 /dev/urandom | tee audit-20261122T000000Z.log > ${out}/written; cat /dev/zero > audit.log || true`;
    // The upload begins after the second pause of the rotation.
    runSidecar(
      { ...upload, args: [`${rotation.args[0]}${upload.args[0]}`] },
      {
        files: {},
        size: '256k',
        pauses: [fill, '', 'exit 1', '', `ls > ${out}/left; exit 1`],
        programs: { pkill: ':', aws: `while [ "$1" != --body ]; do shift; done; cp "$2" ${out}/sent` },
      },
    );
    expect(readFileSync(join(out, 'sent'))).toEqual(readFileSync(join(out, 'written')));
    expect(readFileSync(join(out, 'left'), 'utf8')).toBe('audit.log\nuploaded\n');
  },
);

describe('audit log upload', () => {
  const container = auditUpload(auditLog);

  /** @param uploadSeconds How far each call of `aws` moves the clock. */
  function run(aws: string, rounds = 2, uploadSeconds = 0, more: Readonly<Record<string, string>> = {}) {
    const files = {
      ...more,
      'audit-20261122T101500Z.log.gz': 'closed',
      'audit-20261122T102000Z.log': 'not yet',
      'audit.log': '',
    };
    const { folder, calls } = runSidecar(container, {
      files,
      pauses: ['mkdir uploaded', ...Array(rounds - 1).fill('')],
      programs: { aws, date: `echo $(($(grep -c ^sleep $CALLS) * 30 + $(grep -c ^aws $CALLS) * ${uploadSeconds}))` },
    });
    return {
      rounds: calls.filter((call) => call.startsWith('sleep')).length - 1,
      waiting: existsSync(join(folder, 'audit-20261122T101500Z.log.gz')),
      uploads: calls.filter((call) => call.startsWith('aws')),
    };
  }

  test('a closed log is uploaded once, under its day and its node', () => {
    const { waiting, uploads } = run(':');
    expect(waiting).toBe(false);
    expect(uploads).toEqual([
      expect.stringMatching(
        /put-object --bucket logs --key prod\/20261122\/vault-2-101500Z.log.gz --body audit-20261122T101500Z.log.gz/,
      ),
    ]);
  });

  test('a log whose upload fails stays, and is uploaded again', () => {
    const { waiting, uploads } = run('exit 1');
    expect(waiting).toBe(true);
    expect(uploads).toHaveLength(2);
  });

  test('the container ends when a log has waited for ten minutes', () => {
    expect(run('exit 1', 30).rounds).toBe(19);
    expect(run('[ $(grep -c ^aws $CALLS) -gt 18 ]', 30).rounds).toBe(30);
  });

  test('the time of uploads that hang counts too', () => {
    expect(run('exit 1', 30, 170).uploads).toHaveLength(3);
  });

  test('the container does not try all waiting logs before it ends', () => {
    const many = Object.fromEntries([1, 2, 3, 4, 5, 6].map((day) => [`audit-2026110${day}T000000Z.log.gz`, '']));
    expect(run('exit 1', 30, 170, many).uploads).toHaveLength(4);
  });
});
