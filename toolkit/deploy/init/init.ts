import { dirname, join } from 'node:path';
import { DescribeKeyCommand, KMSClient } from '@aws-sdk/client-kms';
import { colour } from '../../../cli/terminal/colour';
import { ask } from '../../../cli/terminal/prompt';
import type { Environment } from '../../../config/environment';
import { refusePlaceholders } from '../../../config/placeholders';
import { UserError } from '../../../constructs/user-error';
import { recoveryKeyAlias, recoveryShareName, unsealKeyId } from '../../../stacks/names';
import { inProject, loadProject } from '../../../synth/load-project';
import { synthesizeOne } from '../../../synth/synthesize';
import { ambient } from '../../ambient';
import { awsAccess, awsAccessAs, awsRefusal, callerIn } from '../../clients/aws';
import { Child } from '../../clients/process';
import { Terraform, terraformVersion } from '../../clients/terraform';
import { VaultClient } from '../../clients/vault';
import { locate, vaultVariables } from '../../clients/vault-connection';
import { firstApply, requireOwnVault } from '../../own-vault';
import { counted, printable, table } from '../../text';
import { wrongIssuers } from '../preflight/checks/issuers';
import { holdCeremony, steps } from './ceremony';
import { confirmKeys, keyTable } from './confirm-keys';
import { type Holder, readHolders } from './holder-keys';
import { findLogin, proveLogin } from './login';
import { type CeremonyRecord, type Phase, phaseOf, RecordFile } from './record';
import { ShareStore } from './share-store';
import { undeclared } from './undeclared';
import { proveState, refuseForeignState } from './vault-state';

interface InitOptions {
  readonly keys: string;
  readonly record?: string;
  readonly yes?: boolean;
  readonly dryRun?: boolean;
  readonly startOver?: boolean;
  readonly acceptUnprovenLogin?: boolean;
  readonly json?: boolean;
}

export async function init(name: string, options: InitOptions): Promise<void> {
  const { environment, stacks, write } = synthesizeOne(name);
  requireOwnVault(environment, `It needs no ceremony. ${firstApply(name)}`);
  const { recovery } = environment;
  if (!recovery) {
    throw new UserError(
      `${name}: recovery is not set, so nobody would get the recovery shares. Name their holders there.`,
    );
  }
  refusePlaceholders(environment, loadProject().organization);
  const { address, ca, token } = locate(stacks);
  // Without the caller's token, which only the calls that need one get.
  const vault = new VaultClient(address, ca);
  const record = new RecordFile(options.record ?? inProject(`.strongroom/ceremony/${name}.json`));
  const store = new ShareStore(awsAccessAs(ambient(environment), recovery.ceremonyRoleArn));
  const vaultStack = stacks.find(({ part }) => part === 'vault')!;
  let emptyState = async () => {};
  let foreign: readonly string[] = [];

  await terraformVersion();
  console.error(`Checking Vault at ${address}, its KMS keys, and the secrets for the recovery shares`);
  const target = { environment: name, vault, record, store };
  const names = Object.keys(recovery.holders).map((holder) => ({ name: holder }));
  const phase = await phaseOf({ ...target, holders: names }, options.startOver);
  if (options.startOver && phase !== 'new') {
    throw new UserError(`--start-over is only for a Vault that is not initialized. The Vault of ${name} is.`);
  }
  const { arn } = await callerIn(ambient(environment));
  const login = findLogin(environment, vaultStack, arn);
  if ('reason' in login && phase !== 'ended' && !options.acceptUnprovenLogin && !record.read()?.login) {
    throw new UserError(
      `No login to Vault can be tested: ${login.reason}. Or accept this with --accept-unproven-login.`,
    );
  }
  const holders = phase === 'new' ? await checkHolders(environment, store, options) : [];
  write();
  const isConfigured = phase !== 'new' && record.read()?.configuredAt !== undefined;
  // Shows problems with identity providers, the registry and the state before there is a root token.
  if (!isConfigured) {
    const wrong = await wrongIssuers([vaultStack]);
    if (wrong.length > 0) throw new UserError(`Vault would refuse these identity providers: ${wrong.join('; ')}.`);
    if (phase === 'new') emptyState = await refuseForeignState(environment, vaultStack.name, options.startOver);
    await terraformFor(address, record).init(vaultStack);
  }

  if (options.dryRun) return showSteps(phase, holders, options.json);
  if (phase === 'new') {
    console.error(keyTable(holders));
    if (!options.yes) await confirmKeys(name, recovery.threshold, 'initialize Vault');
    if (options.startOver && record.read()) console.error(`The old record is now ${record.archive()}`);
    await emptyState();
    for (const { name: holder } of holders) await store.proveWritable(recoveryShareName(name, holder));
  }
  if (!isConfigured) await proveState(environment, vaultStack.name);
  const ended = await Child.hold((interrupted) =>
    holdCeremony({
      ...target,
      holders,
      threshold: recovery.threshold,
      token,
      interrupted,
      configure: async (rootToken) => {
        await terraformFor(address, record, rootToken).apply(vaultStack, (done) => {
          if (done % 10 === 0) console.error(`          ${done} of ${vaultStack.allResources().length} resources`);
        });
        foreign = await undeclared(vault, rootToken, vaultStack);
      },
      proveLogin: async () =>
        'reason' in login ? { unproven: login.reason } : { proven: await proveLogin(vault, login) },
      onStep: (step) => console.error(`${new Date().toISOString().slice(11, 19)}  ${steps[step]}`),
      ...(process.stdin.isTTY && { retry: (error) => askToRetry(error, interrupted) }),
    }),
  );
  if (options.json) console.log(JSON.stringify({ ...ended, undeclared: foreign }, null, 2));
  else report(ended, record.path);
  if (foreign.length > 0) {
    const found = foreign.map((one) => `\n- ${one}`).join('');
    throw new UserError(
      `Vault has what its stack does not declare. Find out who created it, and delete it before Vault gets secrets:${found}`,
    );
  }
}

/** Checks what only a new ceremony needs: keys of the holders, keys in KMS, and secrets without a share. */
async function checkHolders(
  environment: Environment,
  store: ShareStore,
  { keys, startOver }: InitOptions,
): Promise<readonly Holder[]> {
  const { name, recovery } = environment;
  const holders = await readHolders(recovery!, keys);
  const unsealKey = await enabledKey(environment, unsealKeyId(environment, environment.region));
  if (unsealKey === (await enabledKey(environment, `alias/${recoveryKeyAlias(name)}`))) {
    throw new UserError(`The KMS key ${unsealKey} unseals Vault, and also encrypts its recovery shares. Use two keys.`);
  }
  for (const { name: holder } of holders) {
    const secret = recoveryShareName(name, holder);
    if (!(await store.version(secret)) || startOver) continue;
    throw new UserError(`The secret ${secret} already has a share. If its Vault no longer exists, add --start-over.`);
  }
  return holders;
}

/** @returns the ARN of the key @throws UserError if it does not exist, or cannot be used. */
async function enabledKey(environment: Environment, KeyId: string): Promise<string> {
  const alias = KeyId.replace(/^alias\//, '');
  const wayOut = alias === KeyId ? 'Correct existing.sealKey.' : 'Apply the seal stack first.';
  const { KeyMetadata: key } = await new KMSClient(awsAccess(ambient(environment)))
    .send(new DescribeKeyCommand({ KeyId }))
    .catch((error: Error) => {
      if (error.name !== 'NotFoundException') throw awsRefusal(`The KMS key ${alias} cannot be looked up`, error);
      throw new UserError(`The KMS key ${alias} does not exist. ${wayOut}`);
    });
  if (key?.KeyState === 'Enabled' && key.Arn) return key.Arn;
  throw new UserError(`The KMS key ${alias} is in the state ${key?.KeyState}. Enable it first.`);
}

function showSteps(phase: Phase, holders: readonly Holder[], json = false): void {
  if (json) {
    const keys = holders.map(({ name, fingerprint, owner }) => ({ name, fingerprint, owner }));
    console.log(JSON.stringify({ phase, steps, holders: keys }, null, 2));
    return;
  }
  console.log(phase === 'new' ? 'All checks passed. The steps are:' : `The ceremony has ${phase}. Its steps are:`);
  for (const [index, step] of Object.values(steps).entries()) console.log(`  ${index + 1}. ${step}`);
  if (phase === 'new') console.log(keyTable(holders));
}

/**
 * Terraform with access to AWS, and to Vault at the address that this program uses. It gets no other variables of the caller: they could
 * send the root token to another address, or write it to a log.
 *
 * @param rootToken Kept in the memory of Terraform and its provider, until they end.
 */
function terraformFor(address: string, record: RecordFile, rootToken?: string): Terraform {
  const passed = Object.entries(process.env).filter(([name]) => /^(AWS_|TF_VAR_|TF_TOKEN_)/.test(name));
  return new Terraform(
    {
      ...Object.fromEntries(passed),
      ...vaultVariables(ambient().identity.with({ VAULT_ADDR: address })),
      ...(rootToken && { VAULT_TOKEN: rootToken }),
    },
    join(dirname(record.path), 'logs'),
  );
}

async function askToRetry({ message }: Error, interrupted: AbortSignal): Promise<boolean> {
  console.error(colour.red(message.split('\n').map(printable).join('\n')));
  console.error('This process still has the root token, and revokes it when it ends.');
  const question = 'Fix the problem in another terminal, and press Enter to retry. Type anything else to stop: ';
  return (await ask(question, interrupted).catch(() => 'stop')) === '';
}

function report(record: CeremonyRecord, path: string): void {
  const { environment, vaultVersion, threshold, shares = [], login, rootRevokedAt } = record;
  const rows = shares.map(({ holder, fingerprint, secret }) => [holder, fingerprint, secret]);
  console.log(table(['holder', 'fingerprint', 'secret'], rows));
  console.log(
    `Vault ${vaultVersion} of ${environment} is initialized. Its root token was revoked at ${rootRevokedAt}.`,
  );
  console.log(`${threshold} of ${counted(shares.length, 'share')} can generate a new one.`);
  if (login && 'proven' in login) console.log(`Tested login: ${login.proven}`);
  else console.log(colour.yellow(`No login was tested: ${login?.unproven}`));
  console.log(`Keep the record ${path} with the audit logs. It has no secrets.`);
}
