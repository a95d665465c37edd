import { UserError } from '../../constructs/user-error';
import { synthesizeOne } from '../../synth/synthesize';
import { findProgram, runWithToken } from '../clients/command';
import { withoutSignals } from '../clients/process';
import type { VaultClient } from '../clients/vault';
import { checkUnsealed, reach } from '../clients/vault-connection';
import { ask, askHidden } from '../prompt';
import { lookUpSelf, RootGeneration, revokeRootToken } from './root-token';
import { generatesRoot, ShareAttempt } from './share-attempt';

interface GenerateOptions {
  /** Nonce of the attempt that gets a share. */
  readonly share?: string;
}

export async function generate(
  environment: string,
  [program, ...args]: readonly string[],
  { share: nonce }: GenerateOptions,
): Promise<void> {
  if (nonce) return giveOwnShare(await ShareAttempt.join(await connect(environment), generatesRoot, nonce));
  if (!program) {
    throw new UserError(
      `The command that needs the root token is missing: npx strongroom root generate ${environment} -- <command>. The token is revoked when the command ends.`,
    );
  }
  const path = findProgram(program);
  const vault = await connect(environment);
  const generation = await RootGeneration.begin(vault);
  const token = await collectToken(generation, environment).catch(async (error) => {
    await generation.cancel().catch(() => {});
    throw error;
  });
  // This process must outlive the command, to revoke the token.
  await withoutSignals(async () => {
    let accessor: string | undefined;
    try {
      ({ accessor } = await lookUpSelf(vault, token));
      console.error(
        `The command gets a root token with the accessor ${accessor}. It is revoked when the command ends.`,
      );
      process.exitCode = await runWithToken(path, args, token);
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

/** With the caller's token, if there is one: Vault requires it from 2.0 on. */
async function connect(environment: string): Promise<VaultClient> {
  const { vault } = reach(synthesizeOne(environment).stacks);
  await checkUnsealed(vault);
  return vault;
}

/** @returns the root token, which the last share or the encoded token of the last holder gives */
async function collectToken(generation: RootGeneration, environment: string): Promise<string> {
  await generation.collect(`root generate ${environment}`);
  while (!generation.token) {
    const encoded = await ask(
      'The attempt has ended. Paste the encoded token that the last holder got, or press Enter to stop: ',
    ).catch(() => '');
    if (!encoded) {
      throw new UserError(
        `No root token was decoded. If the last share was given, there is a valid one that nobody has: npx strongroom doctor ${environment} finds it.`,
      );
    }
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
