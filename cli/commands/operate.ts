import type { Command } from 'commander';
import { command, dryRun, environment, json, keys, strict } from '../command';
import * as values from '../option-values';

/** Commands for a running environment. */
export function addOperateCommands(program: Command): void {
  program.commandsGroup('Operate:');
  command(
    program,
    'doctor',
    'check everything that an environment depends on, and say what to do; exit with 1 if a check fails or cannot run',
    'doctor prod',
  )
    .summary('check the health of an environment')
    .argument(...environment)
    .option(...json)
    .option(...strict)
    .action(async (name, options) => (await import('../operate/doctor')).doctorCommand(name, options));

  command(
    program,
    'verify',
    'test admission rules, network policies, backups and Falco with short-lived pods; exit with 1 if a test fails or cannot run',
    'verify prod',
  )
    .summary('test the defences of a cluster with short-lived pods')
    .argument(...environment)
    .option(...json)
    .option(...strict)
    .action(async (name, options) => (await import('../operate/verify')).verifyCommand(name, options));

  command(
    program,
    'roll',
    'restart the Vault pods that do not run the deployed version: standbys first, the leader last',
    'roll prod --dry-run',
  )
    .summary("restart Vault's pods, one at a time")
    .argument(...environment)
    .option(...dryRun)
    .option('--limit <seconds>', 'time that a node may take to become healthy again', values.seconds, '180')
    .action(async (name, options) => (await import('../operate/roll')).rollCommand(name, options));

  command(
    program,
    'resize',
    'bring Vault to the size in the environment file. Run it before the apply to remove nodes or grow volumes, and after the apply to let new nodes join',
    'resize prod --dry-run',
  )
    .summary('change the number of nodes, or grow volumes')
    .argument(...environment)
    .option(...dryRun)
    .option('--yes', 'do not ask for confirmation')
    .option('--limit <seconds>', 'time that each step may take', values.seconds, '900')
    .action(async (name, options) => (await import('../operate/resize')).resizeCommand(name, options));

  command(
    program,
    'rotation',
    'show class, age and maximum age of every secret; exit with 1 if one is overdue, incomplete or deleted, or cannot be checked',
    'rotation prod',
  )
    .summary('show the age of every secret')
    .argument(...environment)
    .option(...json)
    .action(async (name, options) => (await import('../operate/rotation')).rotationCommand(name, options));

  command(
    program,
    'rotate',
    'write a new version of every overdue secret whose values can be generated; exit with 1 if one stays overdue, or is incomplete or deleted',
    'rotate prod',
  )
    .summary('write new versions of overdue secrets')
    .argument(...environment)
    .option('--secret <path...>', 'only these secrets, as <mount>/<path>')
    .option(...json)
    .action(async (name, options) => (await import('../operate/rotate')).rotateCommand(name, options));

  addSnapshotCommands(program);

  addRecoveryCommands(program);

  addRootCommands(program);
}

function addSnapshotCommands(program: Command): void {
  const snapshot = program.command('snapshot').description("back up Vault's data, and restore it");
  const name = ['[snapshot]', 'name, as snapshot list shows it', values.snapshotName, 'latest'] as const;
  const from = ['--from <environment>', 'environment whose snapshots to use (default: this one)'] as const;
  command(snapshot, 'save', 'take a snapshot now', 'snapshot save prod')
    .argument(...environment)
    .option(...json)
    .action(async (name, options) => (await import('../operate/snapshot')).saveCommand(name, options));
  command(snapshot, 'list', 'list snapshots, newest first', 'snapshot list dr --from prod')
    .argument(...environment)
    .option(...from)
    .option(...json)
    .action(async (name, options) => (await import('../operate/snapshot')).listCommand(name, options));
  command(
    snapshot,
    'verify',
    'download a snapshot, verify its checksums, and check that KMS can decrypt it',
    'snapshot verify prod',
  )
    .argument(...environment)
    .argument(...name)
    .option(...from)
    .option(...json)
    .action(async (name, snapshot, options) =>
      (await import('../operate/snapshot')).verifyCommand(name, snapshot, options),
    );
  command(
    snapshot,
    'restore',
    'replace all data of Vault with a snapshot. It asks for confirmation, and first saves the current data',
    'snapshot restore prod 20261122_010000',
  )
    .argument(...environment)
    .argument(...name)
    .option(...from)
    .option('--from-other-cluster', 'allow a snapshot of another Vault cluster, such as a lost one')
    .option(
      '--canary <path>',
      'secret to read after the restore, such as shop/data/canary. The read uses VAULT_TOKEN_RESTORED if it is set',
      values.secretPath,
    )
    .action(async (name, snapshot, options) =>
      (await import('../operate/snapshot')).restoreCommand(name, snapshot, options),
    );
}

function addRecoveryCommands(program: Command): void {
  const recovery = program.command('recovery').description('commands for holders of recovery shares');
  command(
    recovery,
    'verify',
    'check that a holder can decrypt their recovery share, without showing it. Give exactly one of --key, --ciphertext and --share-from-stdin',
    'recovery verify dev --holder admin --key admin.asc',
  )
    .argument(...environment)
    .requiredOption('--holder <name>', 'name of the holder in the environment file', values.holder)
    .option('--key <file>', 'armored private key of the holder; its passphrase is asked for', values.existingFile)
    .option('--ciphertext', 'print the encrypted share, for gpg --decrypt')
    .option('--share-from-stdin', 'check a share that gpg has decrypted')
    .option('--new', 'use the new share, while recovery rotate is in progress')
    .action(async (name, options) => (await import('../operate/recovery')).verifyCommand(name, options));
  command(
    recovery,
    'rotate',
    'replace all recovery shares, after a holder has left or has lost one; the old shares stay valid until the rotation is complete',
    'recovery rotate dev',
  )
    .argument(...environment)
    .option(...keys)
    .option('--share <nonce>', 'give a share to the rotation with this nonce, which someone else started', values.nonce)
    .option('--holder <name>', 'with --share: log in to Vault with the IAM role of this holder', values.holder)
    .option('--start-over', 'cancel a rotation that nobody continues')
    .option('--yes', 'do not ask for confirmation. Compare the fingerprints of the holders first')
    .action(async (name, options) => (await import('../operate/recovery')).rotateCommand(name, options));
}

function addRootCommands(program: Command): void {
  const root = program.command('root').description('generate a root token from recovery shares');
  command(
    root,
    'generate',
    'collect recovery shares, run a command with a root token in VAULT_TOKEN, then revoke the token; exit with the code of the command',
    'root generate dev -- vault policy list',
  )
    .argument(...environment)
    .argument('[command...]', 'command to run, after --. It is required without --share')
    .option('--share <nonce>', 'give a share to the attempt with this nonce, which someone else started', values.nonce)
    .option('--holder <name>', 'with --share: log in to Vault with the IAM role of this holder', values.holder)
    .action(async (name, command, options) =>
      (await import('../operate/root')).generateCommand(name, command, options),
    );
  command(root, 'cancel', 'cancel an attempt to generate a root token', 'root cancel dev')
    .argument(...environment)
    .action(async (name) => (await import('../operate/root')).cancelCommand(name));
}
