import type { Command } from 'commander';
import { command, size, threshold } from '../command';

export function addNewCommand(program: Command): void {
  command(
    program,
    'new',
    'write a project: one environment, one tenant, a test and the pipelines. In a terminal, it asks for the main options that are not given; elsewhere it uses the defaults, and marks example values with a comment. It overwrites no file',
    'new acme-platform --account 444455556666 --region eu-central-1',
  )
    .summary('write a new project')
    .argument('[folder]', 'folder of the project. It can have files already', '.')
    .option('--env <name>', 'name of the first environment (default: dev)')
    .option('--account <id>', 'AWS account ID of that environment (default: an example)')
    .option('--region <region>', 'AWS region of that environment (default: ap-southeast-1)')
    .option('--repository <owner/name>', 'repository of the project at GitHub (default: an example)')
    .option(
      '--repository-id <id>',
      'ID of that repository, which `gh api repos/OWNER/NAME --jq .id` prints (default: an example)',
    )
    .option('--sso <url>', 'URL of your identity provider (default: none, so people log in by IAM roles)')
    .option(
      '--holders <list>',
      'holders of recovery shares, as ann=<OpenPGP fingerprint>,ben=<OpenPGP fingerprint> (default: five examples)',
    )
    .option(...threshold)
    .option('--cost-centre <name>', 'value of the tag cost-centre (default: an example)')
    .option('--owner <team>', 'value of the tag owner (default: platform-team)')
    .option(...size)
    .option('--cidr <range>', 'private address range of the VPC, /16 to /20 (default: 10.0.0.0/16)')
    .option('--recovery-region <region>', 'region for copies of the unseal key and of snapshots (default: none)')
    .option('--alerts <channel>', 'Slack channel for alerts, or none (default: platform-alerts)')
    .option('--tenant <name>', 'name of the first tenant (default: demo)')
    .action(async (folder, options) => (await import('../project/new')).newCommand(folder, options));
}

export function addTenantCommands(program: Command): void {
  command(
    program.command('tenant').description('add a tenant'),
    'new',
    'write the file of a new tenant, add it and its namespace to environments, and update the generated files',
    'tenant new billing --env dev --database',
  )
    .summary('write the file of a new tenant')
    .argument('<name>', 'name of the tenant and of its namespace: at most 24 lower-case letters, digits and hyphens')
    .option(
      '--env <name...>',
      'environments that get it (default: the first that is neither disposable nor production, else the first)',
    )
    .option('--database [kind]', 'let Vault create its database users: postgres (the default) or mysql')
    .option('--database-host <host>', 'host of that database, if the tenant gets one environment (default: an example)')
    .action(async (name, options) => (await import('../project/tenant-new')).tenantNewCommand(name, options));
}

export function addImportCommand(program: Command): void {
  command(
    program,
    'import',
    'write a tenant that adopts mounts of the Vault at VAULT_ADDR, with their policies and roles, and add it to an environment. It reads no value of a secret, and changes nothing in Vault',
    'import shop shop transit auth/approle --env prod',
  )
    .summary('write a tenant from a running Vault')
    .argument('<tenant>', 'name of the new tenant: at most 24 lower-case letters, digits and hyphens')
    .argument('<mount...>', 'paths of secrets engines, and of auth methods with auth/ in front')
    .option('--env <name>', 'environment of that Vault (default: the only one)')
    .option('--no-secrets', 'declare no KV secrets, for mounts where applications create their own')
    .action(async (name, mounts, options) => (await import('../project/import')).importCommand(name, mounts, options));
}

export function addProviderCommands(program: Command): void {
  command(
    program.command('providers').description('pin the checksums of the Terraform providers'),
    'lock',
    'write the checksums of the providers to providers.lock.hcl. Terraform then refuses any other package',
    'providers lock --platform linux_amd64 darwin_arm64',
  )
    .summary('write the checksums of the providers')
    .option(
      '--platform <name...>',
      'platforms of your machines and of CI, such as linux_amd64 (default: Linux and macOS, amd64 and arm64)',
    )
    .option(
      '--mirror <source>',
      'folder or https URL of a mirror (default: STRONGROOM_PROVIDER_MIRROR, else the registry)',
    )
    .action(async (options) => (await import('../project/providers-lock')).lockCommand(options));
}

export function addUpdateCommand(program: Command): void {
  command(
    program,
    'update',
    'put another version of Strongroom into vendor/, install it, and run its check --write. If a step fails, the old version is restored',
    'update ../strongroom',
  )
    .summary('take another version of Strongroom')
    .argument('<source>', 'the new version: a tarball from npm pack, the folder of a clone, or a Git URL')
    .option('--keep', 'keep the new version even if its check fails')
    .action(async (source, options) => (await import('../project/update')).updateCommand(source, options));
}
