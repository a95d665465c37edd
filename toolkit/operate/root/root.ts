import { ask, askHidden } from '../../../cli/terminal/prompt';
import { UserError } from '../../../constructs/user-error';
import { synthesizeOne } from '../../../synth/synthesize';
import { ambient } from '../../ambient';
import { findProgram, runWithToken } from '../../clients/command';
import { withoutSignals } from '../../clients/process';
import type { VaultClient } from '../../clients/vault';
import { checkUnsealed, reach } from '../../clients/vault-connection';
import { ownerHasShares, requireOwnVault } from '../../own-vault';
import { abandon, unlessSignalled } from './abandon';
import { collect } from './collect';
import { checkShareOptions, logInAsHolder, type ShareOptions } from './holder-login';
import { keepRenewing } from './renewal';
import { lookUpSelf, RootGeneration, revokeRootToken } from './root-token';
import { generatesRoot, ShareAttempt } from './share-attempt';

export async function generate(
  environment: string,
  [program, ...args]: readonly string[],
  options: ShareOptions,
): Promise<void> {
  checkShareOptions(options);
  const { share: nonce, holder } = options;
  if (nonce) return giveOwnShare(await ShareAttempt.join(await connect(environment, holder), generatesRoot, nonce));
  if (!program) {
    throw new UserError(
      `The command that needs the root token is missing: npx strongroom root generate ${environment} -- <command>. The token is revoked when the command ends.`,
    );
  }
  const path = findProgram(program);
  const vault = await connect(environment);
  const generation = await RootGeneration.begin(vault);
  const token = await unlessSignalled(() => collectToken(generation, environment)).catch(async (error) => {
    const left = await withoutSignals(() => abandon(generation, environment));
    throw new UserError(`${error.message} ${left}`, { cause: error });
  });
  // This process must outlive the command, to revoke the token.
  await withoutSignals(async () => {
    let accessor: string | undefined;
    try {
      ({ accessor } = await lookUpSelf(vault, token));
      console.error(
        `The command gets a root token with the accessor ${accessor}. It is revoked when the command ends.`,
      );
      process.exitCode = await runWithToken(ambient(), path, args, token);
    } finally {
      await revokeRootToken(vault, token, accessor);
      console.error('The root token is revoked.');
    }
  });
}

export async function cancel(environment: string): Promise<void> {
  const generation = await ShareAttempt.join(await connect(environment), generatesRoot);
  await generation.cancel();
  console.log(`The attempt with the nonce ${generation.nonce} is cancelled.`);
}

/** With the login of a holder, or the caller's token if there is one: Vault requires a token from 2.0 on. */
async function connect(name: string, holder?: string): Promise<VaultClient> {
  const { environment, stacks } = synthesizeOne(name);
  requireOwnVault(environment, ownerHasShares);
  const { vault } = reach(stacks);
  await checkUnsealed(vault);
  if (holder) await logInAsHolder(environment, stacks, vault, holder);
  return vault;
}

/** @returns the root token, which the last share or the encoded token of the last holder gives */
async function collectToken(generation: RootGeneration, environment: string): Promise<string> {
  await collect(generation, `root generate ${environment}`, (encoded) => generation.decode(encoded));
  while (!generation.token) {
    // Without the encoded token, this login has to revoke the root token.
    const renewal = keepRenewing(generation.vault);
    const encoded = await ask(
      'The attempt has ended. Paste the encoded token that the last holder got, or press Enter to stop and revoke the root token: ',
    ).catch(() => '');
    renewal.stop();
    if (!encoded) throw new UserError('The command did not run.');
    try {
      generation.decode(encoded);
    } catch (error) {
      console.error((error as Error).message);
    }
  }
  return generation.token;
}

async function giveOwnShare(generation: ShareAttempt): Promise<void> {
  const progress = await generation.progress();
  if (progress) console.error(`Attempt ${generation.nonce} has ${progress.given} of ${progress.needed} shares.`);
  const { given, needed, last } = await generation.give(await askHidden('Type yours (hidden): '));
  console.log(`${given} of ${needed} shares are given.`);
  if (last) {
    console.log(
      `Yours was the last. Send this encoded token to the person who started the attempt: ${last.encoded_token}`,
    );
  }
}
