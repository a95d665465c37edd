import { UserError } from '../../../constructs/user-error';
import { findProgram, runWithToken } from '../../clients/command';
import { withoutSignals } from '../../clients/process';
import type { EnvironmentContext } from '../../context';
import type { Io } from '../../io';
import { abandon, unlessSignalled } from './abandon';
import { collect } from './collect';
import { connectForShares, type ShareOptions } from './holder-login';
import { keepRenewing } from './renewal';
import { lookUpSelf, RootGeneration, revokeRootToken } from './root-token';
import { generatesRoot, type Progress, ShareAttempt } from './share-attempt';

export interface RootOptions {
  /** The program that gets the root token, and its arguments. */
  readonly command: readonly string[];
  /** Called at a signal, so that no open question accepts another share. */
  readonly closeInput?: () => void;
}

export interface RootResult {
  /** Exit code of the program that had the root token. */
  readonly commandStatus: number;
}

/** Collects shares, runs a command with the root token, and revokes the token. */
export async function runAsRoot(
  context: EnvironmentContext,
  { command, closeInput }: RootOptions,
): Promise<RootResult> {
  const { io } = context;
  const environment = context.environment.name;
  const [program, ...args] = command;
  if (!program) {
    throw new UserError(
      `The command that needs the root token is missing: npx strongroom root generate ${environment} -- <command>. The token is revoked when the command ends.`,
    );
  }
  const path = findProgram(program);
  const vault = await connectForShares(context);
  const generation = await RootGeneration.begin(vault);
  const token = await unlessSignalled(() => collectToken(io, generation, environment), closeInput).catch(
    async (error) => {
      const left = await withoutSignals(() => abandon(io, generation, environment));
      throw new UserError(`${error.message} ${left}`, { cause: error });
    },
  );
  // This process must outlive the command, to revoke the token.
  return withoutSignals(async () => {
    let accessor: string | undefined;
    try {
      ({ accessor } = await lookUpSelf(vault, token));
      io.info(`The command gets a root token with the accessor ${accessor}. It is revoked when the command ends.`);
      return { commandStatus: await runWithToken(context, path, args, token) };
    } finally {
      await revokeRootToken(vault, token, accessor);
      io.info('The root token is revoked.');
    }
  });
}

export interface GivenRootShare extends Progress {
  /** Set after the last share. Only the person who started the attempt can decode it. */
  readonly encodedToken?: string;
}

/** Asks for a share, and gives it to the attempt that another holder has started. */
export async function giveRootShare(
  context: EnvironmentContext,
  { nonce, holder }: ShareOptions,
): Promise<GivenRootShare> {
  const { io } = context;
  const generation = await ShareAttempt.join(await connectForShares(context, holder), generatesRoot, nonce);
  const progress = await generation.progress();
  if (progress) io.info(`Attempt ${generation.nonce} has ${progress.given} of ${progress.needed} shares.`);
  const { given, needed, last } = await generation.give(await io.askHidden('Type yours (hidden): '));
  return { given, needed, ...(last && { encodedToken: last.encoded_token }) };
}

export async function cancelRootAttempt(context: EnvironmentContext): Promise<{ readonly nonce: string }> {
  const generation = await ShareAttempt.join(await connectForShares(context), generatesRoot);
  await generation.cancel();
  return { nonce: generation.nonce };
}

/** @returns the root token, which the last share or the encoded token of the last holder gives */
async function collectToken(io: Io, generation: RootGeneration, environment: string): Promise<string> {
  await collect(io, generation, `root generate ${environment}`, (encoded) => generation.decode(encoded));
  while (!generation.token) {
    // Without the encoded token, this login has to revoke the root token.
    const renewal = keepRenewing(generation.vault);
    const encoded = await io
      .ask(
        'The attempt has ended. Paste the encoded token that the last holder got, or press Enter to stop and revoke the root token: ',
      )
      .catch(() => '');
    renewal.stop();
    if (!encoded) throw new UserError('The command did not run.');
    try {
      generation.decode(encoded);
    } catch (error) {
      io.info((error as Error).message);
    }
  }
  return generation.token;
}
