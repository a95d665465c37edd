import {
  DescribeSecretCommand,
  GetSecretValueCommand,
  PutSecretValueCommand,
  SecretsManagerClient,
  type SecretsManagerClientConfig,
  UpdateSecretVersionStageCommand,
} from '@aws-sdk/client-secrets-manager';
import { UserError } from '../../../constructs/user-error';
import { awsRefusal } from '../../clients/aws';
import { poll } from '../../poll';

/** Version that is written before the ceremony, to test the permission to write. For the same id, AWS accepts only the same text. */
const PROBE = 'strongroom-proves-that-it-may-write';
const PROBE_TEXT = 'No share: written before the ceremony, to prove that it may write.';

/** `AWSPENDING` is the share of a rotation that is not complete. Until then, `AWSCURRENT` is the valid one. */
type Stage = 'AWSCURRENT' | 'AWSPENDING';

/**
 * The holders' secrets in Secrets Manager. The role that runs the ceremony can write them, and cannot read them.
 *
 * The id of a version is the SHA-256 of its text. So the ceremony can verify what is stored, and writing the same share twice changes nothing.
 */
export class ShareStore {
  private readonly client: SecretsManagerClient;

  constructor(config: SecretsManagerClientConfig) {
    this.client = new SecretsManagerClient(config);
  }

  /** Version id of the share in a secret, if there is one. @throws UserError if the secret does not exist, or will be deleted. */
  async version(secret: string, stage: Stage = 'AWSCURRENT'): Promise<string | undefined> {
    const version = await this.find(secret, stage);
    return version === PROBE ? undefined : version;
  }

  private async find(secret: string, stage: Stage): Promise<string | undefined> {
    const { VersionIdsToStages = {}, DeletedDate } = await this.client
      .send(new DescribeSecretCommand({ SecretId: secret }))
      .catch(refusal(secret, 'looked up'));
    if (DeletedDate) throw new UserError(`The secret ${secret} is scheduled for deletion. Restore it first.`);
    return Object.keys(VersionIdsToStages).find((version) => VersionIdsToStages[version]?.includes(stage));
  }

  /** Writes a text that is not a share. Only for secrets without a share: AWS makes their first version the current one. */
  proveWritable(secret: string): Promise<void> {
    return this.write(secret, PROBE_TEXT, PROBE);
  }

  /** @param version SHA-256 of the ciphertext, in hexadecimal. @param stage @default - AWSCURRENT */
  async write(secret: string, ciphertext: string, version: string, stage?: Stage): Promise<void> {
    const stages = stage && { VersionStages: [stage] };
    await this.client
      .send(
        new PutSecretValueCommand({
          SecretId: secret,
          ClientRequestToken: version,
          SecretString: ciphertext,
          ...stages,
        }),
      )
      .catch(refusal(secret, 'written'));
  }

  /** Makes the pending share the current one. Does nothing if it already is, or if there is none. */
  async promote(secret: string): Promise<void> {
    const [pending, current] = [await this.find(secret, 'AWSPENDING'), await this.find(secret, 'AWSCURRENT')];
    if (!pending || pending === current) return;
    await this.client
      .send(
        new UpdateSecretVersionStageCommand({
          SecretId: secret,
          VersionStage: 'AWSCURRENT',
          MoveToVersionId: pending,
          RemoveFromVersionId: current,
        }),
      )
      .catch(refusal(secret, 'written'));
  }

  /** @returns the ciphertext in base64, and its version id @throws UserError if there is no share, or the caller is not its holder. */
  async read(
    secret: string,
    stage: Stage = 'AWSCURRENT',
  ): Promise<{ readonly ciphertext: string; readonly version: string }> {
    const { SecretString, VersionId } = await this.client
      .send(new GetSecretValueCommand({ SecretId: secret, VersionStage: stage }))
      .catch((error: Error) => {
        // AWS reports a secret without a value as not found too.
        const isEmpty = error.name === 'ResourceNotFoundException' && /value|version|stag/i.test(error.message);
        return isEmpty ? { SecretString: undefined, VersionId: undefined } : refusal(secret, 'read')(error);
      });
    if (SecretString && VersionId && VersionId !== PROBE) return { ciphertext: SecretString, version: VersionId };
    throw new UserError(`The secret ${secret} has no share yet. strongroom init writes it.`);
  }
}

/**
 * Waits until a secret shows the version that was written. Secrets Manager is eventually consistent.
 *
 * @throws UserError if it does not within `seconds`.
 * @see https://docs.aws.amazon.com/secretsmanager/latest/userguide/troubleshoot.html
 */
export async function untilStored(
  store: Pick<ShareStore, 'version'>,
  { secret, version, stage }: { readonly secret: string; readonly version: string; readonly stage?: Stage },
  seconds = 30,
): Promise<void> {
  const missing = `The secret ${secret} does not have the share that was written.`;
  const result = await poll(
    async () => ((await store.version(secret, stage)) === version ? {} : missing),
    seconds,
    0.5,
  );
  if (typeof result === 'string') throw new UserError(result);
}

function refusal(secret: string, action: string) {
  return (error: Error): never => {
    if (error.name !== 'ResourceNotFoundException') throw awsRefusal(`The secret ${secret} cannot be ${action}`, error);
    throw new UserError(`The secret ${secret} does not exist. Apply the seal stack first.`);
  };
}
