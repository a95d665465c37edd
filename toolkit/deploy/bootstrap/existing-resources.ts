import { GetOpenIDConnectProviderCommand, GetPolicyCommand, GetRoleCommand, IAMClient } from '@aws-sdk/client-iam';
import { DescribeKeyCommand, KMSClient, paginateListKeys } from '@aws-sdk/client-kms';
import { HeadBucketCommand } from '@aws-sdk/client-s3';
import { UserError } from '../../../constructs/user-error';
import type { SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import { awsAccess, awsRefusal } from '../../clients/aws';
import { bucketClient } from '../../clients/bucket';
import type { Target } from '../../context';
import type { State } from '../../terraform/state-store';

/** A resource that exists in AWS, but not in the state. */
export interface ExistingResource {
  readonly address: string;
  /** ID for the import. */
  readonly id: string;
}

/** Returns the resources to import: the KMS key, and those with a name that AWS accepts only once. All others can be created again. */
export async function existingResources(
  target: Target,
  stack: SynthesizedStack,
  state: State | undefined,
): Promise<readonly ExistingResource[]> {
  const { environment } = target;
  const created = state?.resources.filter(({ mode, instances }) => mode === 'managed' && instances.length > 0) ?? [];
  const known = new Set(created.map(({ type, name }) => `${type}.${name}`));
  const unknown = stack.allResources().filter(({ address }) => !known.has(address));
  const alias = String(stack.resources('aws_kms_alias')[0]?.config['name']);
  const description = String(stack.resources('aws_kms_key')[0]?.config['description']);
  const key = unknown.some(({ type }) => type.startsWith('aws_kms_'))
    ? await existingKey(target, alias, description)
    : undefined;
  const [iam, s3] = [new IAMClient(awsAccess(target)), bucketClient(target)];
  const arn = `arn:aws:iam::${environment.account}`;
  const ids: Readonly<Record<string, (config: SynthesizedElement['config']) => unknown>> = {
    aws_s3_bucket: ({ bucket }) => ifFound(bucket, (Bucket) => s3.send(new HeadBucketCommand({ Bucket }))),
    aws_kms_key: () => key?.id,
    aws_kms_alias: ({ name }) => key?.hasAlias && name,
    aws_iam_openid_connect_provider: ({ url }) =>
      ifFound(`${arn}:oidc-provider/${String(url).replace('https://', '')}`, (OpenIDConnectProviderArn) =>
        iam.send(new GetOpenIDConnectProviderCommand({ OpenIDConnectProviderArn })),
      ),
    aws_iam_policy: ({ name }) =>
      ifFound(`${arn}:policy/${name}`, (PolicyArn) => iam.send(new GetPolicyCommand({ PolicyArn }))),
    aws_iam_role: ({ name }) => ifFound(name, (RoleName) => iam.send(new GetRoleCommand({ RoleName }))),
  };
  const found = await Promise.all(unknown.map(({ type, config }) => ids[type]?.(config)));
  return unknown.flatMap(({ address }, index) => {
    const id = found[index];
    return typeof id === 'string' ? [{ address, id }] : [];
  });
}

/** @returns the ID, unless AWS has no such resource. After any other error, Terraform tries the import, and reports why it fails. */
function ifFound(id: unknown, read: (id: string) => Promise<unknown>): Promise<unknown> {
  return read(String(id)).then(
    () => id,
    ({ name }: Error) => (name === 'NoSuchEntityException' || name === 'NotFound' ? undefined : id),
  );
}

/**
 * Finds a KMS key by its alias. An interrupted run can leave a key without an alias, so this also searches for the description.
 *
 * @throws UserError if the key of the alias is disabled, or will be deleted.
 */
export async function existingKey(
  target: Target,
  alias: string,
  description: string,
): Promise<{ readonly id?: string | undefined; readonly hasAlias: boolean }> {
  const client = new KMSClient(awsAccess(target));
  const describe = async (KeyId = '') => (await client.send(new DescribeKeyCommand({ KeyId }))).KeyMetadata;
  const key = await describe(alias).catch((error: Error) => {
    if (error.name === 'NotFoundException') return undefined;
    throw awsRefusal(`Cannot read the key ${alias}`, error);
  });
  if (key?.KeyState === 'Enabled') return { id: key.KeyId, hasAlias: true };
  if (key) {
    throw new UserError(
      `The key ${alias} is ${key.KeyState}, so no state can be read. Enable it, or cancel its deletion.`,
    );
  }
  for await (const { Keys = [] } of paginateListKeys({ client }, {})) {
    for (const { KeyId } of Keys) {
      // The policy of another key can deny this request.
      const other = await describe(KeyId).catch(() => undefined);
      if (other?.Description === description && other.KeyState === 'Enabled') return { id: KeyId, hasAlias: false };
    }
  }
  return { hasAlias: false };
}
