import { dirname, join } from 'node:path';
import { DescribeKeyCommand, KMSClient } from '@aws-sdk/client-kms';
import { refusePlaceholders } from '../../../config/placeholders';
import { UserError } from '../../../constructs/user-error';
import { recoveryKeyAlias, recoveryShareName, unsealKeyId } from '../../../stacks/names';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { awsAccess, awsAccessAs, awsRefusal, callerIn } from '../../clients/aws';
import { Child } from '../../clients/process';
import { Terraform } from '../../clients/terraform';
import { vaultClient, vaultVariables, withStoredToken } from '../../clients/vault-connection';
import type { EnvironmentContext, Target } from '../../context';
import type { Identity } from '../../identity';
import type { Io } from '../../io';
import { firstApply, requireOwnVault } from '../../own-vault';
import { pathIn } from '../../paths';
import { printable } from '../../text';
import { requireTerraform } from '../../toolchain/terraform-tool';
import { wrongIssuers } from '../preflight/checks/issuers';
import { type Ceremony, holdCeremony, steps } from './ceremony';
import { confirmKeys, keyTable } from './confirm-keys';
import { type Holder, readHolders } from './holder-keys';
import { findLogin, proveLogin } from './login';
import { type CeremonyRecord, type Phase, phaseOf, RecordFile } from './record';
import { ShareStore } from './share-store';
import { undeclared } from './undeclared';
import { proveState, refuseForeignState } from './vault-state';

export interface InitOptions {
  readonly keys: string;
  readonly record?: string;
  readonly yes?: boolean;
  readonly startOver?: boolean;
  readonly acceptUnprovenLogin?: boolean;
}

export interface InitResult {
  readonly record: CeremonyRecord;
  readonly recordPath: string;
  /** Objects in Vault that its stack does not declare. Vault must not get secrets while there are any. */
  readonly undeclared: readonly string[];
}

export interface CeremonyPreview {
  readonly phase: Phase;
  /** Empty unless the ceremony is new. */
  readonly holders: readonly Holder[];
}

interface CheckedCeremony extends CeremonyPreview {
  readonly ceremony: Pick<Ceremony, 'environment' | 'vault' | 'record' | 'threshold'> & { readonly store: ShareStore };
  readonly vaultStack: SynthesizedStack;
  readonly login: ReturnType<typeof findLogin>;
  readonly isConfigured: boolean;
  emptyState(): Promise<void>;
}

/** Holds the init ceremony, or continues it after an interruption. */
export async function init(context: EnvironmentContext, options: InitOptions): Promise<InitResult> {
  const { identity, io } = context;
  const { phase, holders, ceremony, vaultStack, login, isConfigured, emptyState } = await checkCeremony(
    context,
    options,
  );
  const { environment: name, vault, record, store, threshold } = ceremony;
  if (phase === 'new') {
    io.info(keyTable(holders));
    if (!options.yes) await confirmKeys(io, name, threshold, 'initialize Vault');
    if (options.startOver && record.read()) io.info(`The old record is now ${record.archive()}`);
    await emptyState();
    for (const { name: holder } of holders) await store.proveWritable(recoveryShareName(name, holder));
  }
  if (!isConfigured) await proveState(context, vaultStack.name);
  // Only an interrupted ceremony needs the caller's token.
  const token = phase === 'new' ? undefined : (await withStoredToken(context)).variables['VAULT_TOKEN'];
  let foreign: readonly string[] = [];
  const ended = await Child.hold((interrupted) =>
    holdCeremony({
      ...ceremony,
      holders,
      token,
      interrupted,
      configure: async (rootToken) => {
        await terraformFor(identity, vault.address, record, rootToken).apply(vaultStack, (done) => {
          if (done % 10 === 0) io.info(`          ${done} of ${vaultStack.allResources().length} resources`);
        });
        foreign = await undeclared(vault, rootToken, vaultStack);
      },
      proveLogin: async () =>
        'reason' in login ? { unproven: login.reason } : { proven: await proveLogin(vault, login) },
      onStep: (step) => io.info(`${new Date().toISOString().slice(11, 19)}  ${steps[step]}`),
      ...(io.isInteractive && { retry: (error) => askToRetry(io, error, interrupted) }),
    }),
  );
  return { record: ended, recordPath: record.path, undeclared: foreign };
}

/** Runs the checks of {@link init}. Changes nothing in Vault or AWS. */
export async function previewInit(context: EnvironmentContext, options: InitOptions): Promise<CeremonyPreview> {
  const { phase, holders } = await checkCeremony(context, options);
  return { phase, holders };
}

async function checkCeremony(context: EnvironmentContext, options: InitOptions): Promise<CheckedCeremony> {
  const { project, environment, stacks, identity, io } = context;
  const { name, recovery } = environment;
  requireOwnVault(environment, `It needs no ceremony. ${firstApply(name)}`);
  if (!recovery) {
    throw new UserError(
      `${name}: recovery is not set, so nobody would get the recovery shares. Name their holders there.`,
    );
  }
  refusePlaceholders(environment, project.organization);
  const { address, vault } = vaultClient(context);
  // Without the caller's token, which only the calls that need one get.
  vault.useToken('');
  const record = new RecordFile(options.record ?? pathIn(project, `.strongroom/ceremony/${name}.json`));
  const store = new ShareStore(awsAccessAs(context, recovery.ceremonyRoleArn));
  const vaultStack = stacks.find(({ part }) => part === 'vault')!;
  let emptyState = async () => {};

  await requireTerraform(io);
  io.info(`Checking Vault at ${address}, its KMS keys, and the secrets for the recovery shares`);
  const target = { environment: name, vault, record, store };
  const names = Object.keys(recovery.holders).map((holder) => ({ name: holder }));
  const phase = await phaseOf({ ...target, holders: names }, options.startOver);
  if (options.startOver && phase !== 'new') {
    throw new UserError(`--start-over is only for a Vault that is not initialized. The Vault of ${name} is.`);
  }
  const { arn } = await callerIn(context);
  const login = findLogin(context, vaultStack, arn);
  if ('reason' in login && phase !== 'ended' && !options.acceptUnprovenLogin && !record.read()?.login) {
    throw new UserError(
      `No login to Vault can be tested: ${login.reason}. Or accept this with --accept-unproven-login.`,
    );
  }
  const holders = phase === 'new' ? await checkHolders(context, store, options) : [];
  context.writeStacks();
  const isConfigured = phase !== 'new' && record.read()?.configuredAt !== undefined;
  // Shows problems with identity providers, the registry and the state before there is a root token.
  if (!isConfigured) {
    const wrong = await wrongIssuers([vaultStack]);
    if (wrong.length > 0) throw new UserError(`Vault would refuse these identity providers: ${wrong.join('; ')}.`);
    if (phase === 'new') emptyState = await refuseForeignState(context, vaultStack.name, options.startOver);
    await terraformFor(identity, vault.address, record).init(vaultStack);
  }

  return {
    phase,
    holders,
    ceremony: { ...target, threshold: recovery.threshold },
    vaultStack,
    login,
    isConfigured,
    emptyState,
  };
}

/** Checks what only a new ceremony needs: keys of the holders, keys in KMS, and secrets without a share. */
async function checkHolders(
  target: Target,
  store: ShareStore,
  { keys, startOver }: InitOptions,
): Promise<readonly Holder[]> {
  const { environment } = target;
  const { name, recovery } = environment;
  const holders = await readHolders(recovery!, keys);
  const unsealKey = await enabledKey(target, unsealKeyId(environment, environment.region));
  if (unsealKey === (await enabledKey(target, `alias/${recoveryKeyAlias(name)}`))) {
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
async function enabledKey(target: Target, KeyId: string): Promise<string> {
  const alias = KeyId.replace(/^alias\//, '');
  const wayOut = alias === KeyId ? 'Correct existing.sealKey.' : 'Apply the seal stack first.';
  const { KeyMetadata: key } = await new KMSClient(awsAccess(target))
    .send(new DescribeKeyCommand({ KeyId }))
    .catch((error: Error) => {
      if (error.name !== 'NotFoundException') throw awsRefusal(`The KMS key ${alias} cannot be looked up`, error);
      throw new UserError(`The KMS key ${alias} does not exist. ${wayOut}`);
    });
  if (key?.KeyState === 'Enabled' && key.Arn) return key.Arn;
  throw new UserError(`The KMS key ${alias} is in the state ${key?.KeyState}. Enable it first.`);
}

/**
 * Terraform with access to AWS, and to Vault at the address that this program uses. It gets no other variables of the caller: they could
 * send the root token to another address, or write it to a log.
 *
 * @param rootToken Kept in the memory of Terraform and its provider, until they end.
 */
function terraformFor(identity: Identity, address: string, record: RecordFile, rootToken?: string): Terraform {
  return new Terraform(
    {
      ...identity.variablesOf('AWS_', 'TF_VAR_', 'TF_TOKEN_'),
      ...vaultVariables(identity.with({ VAULT_ADDR: address })),
      ...(rootToken && { VAULT_TOKEN: rootToken }),
    },
    join(dirname(record.path), 'logs'),
  );
}

async function askToRetry(io: Io, { message }: Error, interrupted: AbortSignal): Promise<boolean> {
  io.info(message.split('\n').map(printable).join('\n'));
  io.info('This process still has the root token, and revokes it when it ends.');
  const question = 'Fix the problem in another terminal, and press Enter to retry. Type anything else to stop: ';
  return (await io.ask(question, interrupted).catch(() => 'stop')) === '';
}
