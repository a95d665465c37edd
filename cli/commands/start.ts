import { Argument, type Command } from 'commander';
import { command, size, threshold } from '../command';
import * as values from '../option-values';
import { addImportCommand, addNewCommand, addProviderCommands, addTenantCommands, addUpdateCommand } from './project';

/** Commands that write the files of a project, and that run it on this machine. */
export function addStartCommands(program: Command): void {
  program.commandsGroup('Start:');
  addNewCommand(program);
  addDevCommand(program);
  addEnvironmentCommands(program);
  addTenantCommands(program);
  addImportCommand(program);
  addUpdateCommand(program);
  addProviderCommands(program);

  command(
    program,
    'up',
    'emulate a region of AWS on this machine, deploy an environment there, and open a shell. The region is deleted when the shell ends; exit with the code of the shell or command',
    'up',
  )
    .summary('deploy an environment on this machine')
    .addArgument(new Argument('[environment]', 'a disposable environment').default('local', 'local, or the only one'))
    .argument('[command...]', 'command to run instead of a shell, after --')
    .action(async (_name, rest, _options, { args }) => (await import('../region')).upCommand(args[0], rest));

  command(
    program,
    'down',
    'stop the emulated region that up has started, and delete its data; exit with 0 also if there is none',
    'down',
  )
    .summary('stop what up has started, and delete its data')
    .action(async () => (await import('../region')).downCommand());

  command(program, 'images', 'build the container images that up needs, from Go modules and Debian packages', 'images')
    .summary('build the container images that up needs')
    .argument('[folder]', 'folder for the archives (default: the one that up reads)', values.newOrExistingFolder)
    .option('--all', 'also build the images of monitoring, backups and the CSI driver')
    .action(async (folder, options) => (await import('../region')).imagesCommand(folder, options));
}

function addDevCommand(program: Command): void {
  command(
    program,
    'dev',
    'start a throw-away Vault on this machine, apply what an environment has inside Vault, write sample values, and open a shell. It needs no login, and reaches nothing real. Without a terminal and a command, it reports and ends; exit with the code of the shell or command',
    'dev --as demo-app -- vault kv get demo/kv/api',
  )
    .summary('run the project in a throw-away Vault')
    .argument(
      '[environment]',
      'name of the environment (default: dev, else the first one; with --base, all that pipelines deploy)',
    )
    .argument('[command...]', 'command to run instead of a shell, after --')
    .option(
      '--as <name>',
      'principal or persona whose policies and deliveries the command gets (default: the root token)',
    )
    .option(
      '--base <ref>',
      'rehearse a change instead: apply this branch or commit, then the working tree as ci-apply, and exit with 1 unless the second plan is empty',
    )
    .action(async (_name, _command, options, { args, parent }) =>
      (await import('../dev')).devCommand(args, parent.rawArgs, options),
    );
}

function addEnvironmentCommands(program: Command): void {
  const env = program.command('env').description('add an environment');
  command(
    env,
    'new',
    'write the files of a new environment. In a terminal, it asks for what is not given; elsewhere it uses the defaults, and needs the name and --account',
    'env new qa --account 444455556666',
  )
    .argument(
      '[name]',
      'name of the new environment, such as qa or acme-prod: 2 to 12 lower-case letters, digits and hyphens. It cannot begin with the name of another one and a hyphen',
    )
    .option('--account <id>', 'AWS account ID')
    .option('--region <region>', 'AWS region (default: the region of the first environment that is not disposable)')
    .option(
      '--cidr <range>',
      'private address range of the VPC, /16 to /20 (default: the first /16 in 10.0.0.0/8 that no environment uses)',
    )
    .option(...size)
    .option(
      '--logins <kind>',
      'how people log in to Vault: sso for single sign-on, or iam for IAM roles (default: iam if no other environment has single sign-on, else sso)',
    )
    .option(
      '--holders <list>',
      'holders of recovery shares, as ann=<OpenPGP fingerprint>,ben=<OpenPGP fingerprint>. Production needs at least 4 (default: five examples)',
    )
    .option(...threshold)
    .option(
      '--recovery-region <region>',
      'region for copies of the unseal key and of snapshots. Production should have one (default: none)',
    )
    .option('--alerts <channel>', 'Slack channel for alerts, or none (default: platform-alerts)')
    .option(
      '--cost-centre <name>',
      'value of the tag cost-centre (default: that of another environment, else an example)',
    )
    .option(
      '--from <file>',
      'read the name and these options from YAML, such as cost-centre: sales. The command line takes precedence',
      values.existingFile,
    )
    .option('--yes', 'do not ask for confirmation if another environment has the same account or holders')
    .action(async (name, options) => (await import('../project/env-new')).envNewCommand(name, options));
}
