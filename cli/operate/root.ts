import { cancelRootAttempt, giveRootShare, runAsRoot } from '../../toolkit/operate/root/root';
import { environmentContext } from '../context';
import { checkShareFlags, type ShareFlags } from './share-flags';

export async function generateCommand(name: string, command: readonly string[], flags: ShareFlags): Promise<void> {
  checkShareFlags(flags);
  const context = environmentContext(name);
  if (!flags.share) {
    const { commandStatus } = await runAsRoot(context, { command, closeInput: () => process.stdin.destroy() });
    process.exitCode = commandStatus;
    return;
  }
  const { given, needed, encodedToken } = await giveRootShare(context, { nonce: flags.share, holder: flags.holder });
  console.log(`${given} of ${needed} shares are given.`);
  if (encodedToken) {
    console.log(`Yours was the last. Send this encoded token to the person who started the attempt: ${encodedToken}`);
  }
}

export async function cancelCommand(name: string): Promise<void> {
  const { nonce } = await cancelRootAttempt(environmentContext(name));
  console.log(`The attempt with the nonce ${nonce} is cancelled.`);
}
