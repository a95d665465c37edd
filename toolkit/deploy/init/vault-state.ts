import { DeleteObjectCommand, PutObjectCommand } from '@aws-sdk/client-s3';
import { UserError } from '../../../constructs/user-error';
import { stateBucket, stateKey } from '../../../stacks/names';
import { awsRefusal } from '../../clients/aws';
import { bucketClient } from '../../clients/bucket';
import type { Target } from '../../context';
import { stateEncryption, storedState, urlOf, writeState } from '../../terraform/state-store';
import { counted } from '../../text';

/**
 * Locks the state of a stack as Terraform does, and unlocks it. This proves that the caller can write there, and encrypt with its key.
 *
 * @throws UserError if the caller cannot, or the state is locked.
 */
export async function proveState(target: Target, stack: string): Promise<void> {
  const { environment } = target;
  const s3 = bucketClient(target);
  const lock = { Bucket: stateBucket(environment), Key: `${stateKey(environment, stack)}.tflock` };
  const put = new PutObjectCommand({
    ...lock,
    Body: JSON.stringify({
      ID: 'strongroom-init',
      Operation: 'strongroom init',
      Who: 'strongroom',
      Created: new Date(),
    }),
    IfNoneMatch: '*',
    ...stateEncryption(environment),
  });
  await s3.send(put).catch((error: Error) => {
    if (error.name !== 'PreconditionFailed') throw awsRefusal(`Cannot lock the state of ${stack}`, error);
    throw new UserError(
      `The state of ${stack} is locked. Wait until the other run has ended. npx strongroom doctor shows it.`,
    );
  });
  await s3.send(new DeleteObjectCommand(lock)).catch((error: Error) => {
    throw awsRefusal(`Cannot unlock the state of ${stack}`, error);
  });
}

/**
 * A new Vault has nothing that a state could describe.
 *
 * @param startOver Accept the state of a Vault that no longer exists.
 * @returns empties the state. The bucket keeps the old version
 * @throws UserError if the state has resources.
 */
export async function refuseForeignState(
  target: Target,
  stack: string,
  startOver = false,
): Promise<() => Promise<void>> {
  const { state } = await storedState(target, stack);
  if (!state || state.resources.length === 0) return async () => {};
  if (!startOver) {
    throw new UserError(
      `Vault is new, but its state ${urlOf(target.environment, stack)} has ${counted(state.resources.length, 'resource')}. If they belong to a ` +
        'Vault that no longer exists, add --start-over, which empties the state. Otherwise, find out who wrote it.',
    );
  }
  const empty = { ...state, serial: state.serial + 1, outputs: {}, resources: [], check_results: null };
  return () => writeState(target, stack, { Body: JSON.stringify(empty) });
}
