import { GetOpenIDConnectProviderCommand, IAMClient } from '@aws-sdk/client-iam';
import { UserError } from '../../../constructs/user-error';
import { type SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Block } from '../../../synth/terraform-json';
import { awsAccess, awsRefusal } from '../../clients/aws';
import type { Target } from '../../context';
import type { State } from '../../terraform/state-store';

const type = 'aws_iam_openid_connect_provider';
const audience = 'sts.amazonaws.com';

/**
 * An AWS account can have only one identity provider for GitHub. If someone else has created it, Terraform reads it, and does not change
 * it. The tag `environment` shows who has.
 *
 * @returns the stack, with a data source in place of such a provider
 * @throws UserError if the provider does not accept the tokens of jobs that log in to AWS.
 */
export async function readForeignProvider(
  target: Target,
  stack: SynthesizedStack,
  state: State | undefined,
): Promise<SynthesizedStack> {
  const [provider] = stack.resources(type);
  if (!provider || state?.resources.some((one) => one.mode === 'managed' && one.type === type)) return stack;
  if (!(await isForeign(target, provider))) return stack;
  const { address, config } = provider;
  const json: Record<string, Block> = JSON.parse(
    JSON.stringify(stack.json).replaceAll(`\${${address}.`, `\${data.${address}.`),
  );
  const { [type]: _, ...resource } = json['resource']!;
  const data = { ...json['data'], [type]: { [address.slice(type.length + 1)]: { url: config['url'] } } };
  return new SynthesizedStack(stack, { ...json, resource, data });
}

async function isForeign(target: Target, { config }: SynthesizedElement): Promise<boolean> {
  const { environment } = target;
  const host = String(config['url']).replace('https://', '');
  const OpenIDConnectProviderArn = `arn:aws:iam::${environment.account}:oidc-provider/${host}`;
  const iam = new IAMClient(awsAccess(target));
  const found = await iam
    .send(new GetOpenIDConnectProviderCommand({ OpenIDConnectProviderArn }))
    .catch((error: Error) => {
      if (error.name === 'NoSuchEntityException') return undefined;
      throw awsRefusal(`Cannot look up the identity provider ${host}`, error);
    });
  if (!found || found.Tags?.some(({ Key, Value }) => Key === 'environment' && Value === environment.name)) return false;
  if (found.ClientIDList?.includes(audience)) return true;
  throw new UserError(
    `The account has an identity provider for ${host}, which does not accept the audience ${audience}. Ask its owner to run ` +
      `aws iam add-client-id-to-open-id-connect-provider --client-id ${audience} --open-id-connect-provider-arn ${OpenIDConnectProviderArn}`,
  );
}
