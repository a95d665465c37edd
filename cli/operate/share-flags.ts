import { UserError } from '../../constructs/user-error';

/** The options of a command with which a holder gives a share. */
export interface ShareFlags {
  /** Nonce of the attempt that gets a share. */
  readonly share?: string;
  /** Name of the holder whose IAM role logs in. @default - the caller's token is used */
  readonly holder?: string;
}

/** @throws UserError if the options name a holder, but no attempt. */
export function checkShareFlags({ share, holder }: ShareFlags): void {
  if (!holder || share) return;
  throw new UserError('--holder logs in to give a share. Add --share <nonce>, or leave it out to start an attempt.');
}
