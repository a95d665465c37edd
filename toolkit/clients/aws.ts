import { GetCallerIdentityCommand, STSClient } from '@aws-sdk/client-sts';
import { fromNodeProviderChain, fromTemporaryCredentials } from '@aws-sdk/credential-providers';
import { attempts } from '../../checks/retries';
import { UserError } from '../../constructs/user-error';
import type { Target } from '../context';
import type { AwsKeys, Identity } from '../identity';
import { isSetInShell } from '../machine';
import { retryStrategy } from './aws-retries';
import { ProxiedAgent } from './proxy';

/** Configuration for any client of the AWS SDK. */
export type AwsAccess = ReturnType<typeof clientConfiguration>;

/** Client configuration of the AWS SDK, with the retries and the proxy of all clients. Requests time out within seconds. */
export function awsAccess({ environment, identity }: Target, region: string = environment.region): AwsAccess {
  return clientConfiguration(identity, region);
}

function clientConfiguration({ awsKeys, variables }: Identity, region: string) {
  const { AWS_PROFILE: profile } = variables;
  const requestHandler = {
    httpsAgent: new ProxiedAgent({ keepAlive: true, maxSockets: 50 }),
    connectionTimeout: 3000,
    requestTimeout: 10_000,
    // By default the SDK only logs a warning, and continues to wait.
    throwOnRequestTimeout: true,
    // Applies while a response is being received.
    socketTimeout: 60_000,
  };
  return {
    region,
    maxAttempts: attempts.throttled,
    retryStrategy,
    requestHandler,
    ...(profile && { profile }),
    ...(awsKeys && { credentials: async (): Promise<AwsKeys> => awsKeys }),
    // Single sign-on has clients of its own, which need the proxy too.
    credentialDefaultProvider: (init: object) => fromNodeProviderChain({ ...init, clientConfig: { requestHandler } }),
  };
}

/**
 * Client configuration for requests as an IAM role. The caller assumes the role, unless it is already logged in with it. The SDK renews
 * the credentials before they expire.
 */
export function awsAccessAs(target: Target, RoleArn: string): AwsAccess {
  const credentials = async () => {
    const { arn } = await callerIdentity(target);
    const clientConfig = awsAccess(target);
    const masterCredentials = new STSClient(clientConfig).config.credentials;
    if (hasAssumed(arn, RoleArn)) return masterCredentials();
    const params = { RoleArn, RoleSessionName: 'strongroom' };
    return fromTemporaryCredentials({ params, clientConfig, masterCredentials })().catch((error) => {
      throw awsRefusal(`${arn} cannot assume the role ${RoleArn}`, error);
    });
  };
  return { ...awsAccess(target), credentials };
}

/** Whether the caller has assumed an IAM role. @param caller ARN as STS reports it, which lacks the path of the role. */
export function hasAssumed(caller: string, roleArn: string): boolean {
  return /:assumed-role\/([^/]+)\//.exec(caller)?.[1] === roleArn.split('/').at(-1);
}

/** Whether a login to AWS is configured. It may have expired. */
export function hasCredentials(identity: Identity): Promise<boolean> {
  return new STSClient(clientConfiguration(identity, 'us-east-1')).config.credentials().then(
    () => true,
    ({ message }: Error) => !message.includes('from any providers'),
  );
}

/** Account and ARN of the caller. @throws UserError if nobody is logged in to AWS. */
export async function callerIdentity(target: Target): Promise<{ readonly account: string; readonly arn: string }> {
  const sts = new STSClient(awsAccess(target));
  const { Account = '', Arn = '' } = await sts.send(new GetCallerIdentityCommand({})).catch((error) => {
    throw awsRefusal('Cannot read your AWS identity', error);
  });
  return { account: Account, arn: Arn };
}

/** Account and ARN of the caller. @throws UserError if the caller is logged in to another account than that of the environment. */
export async function callerIn(target: Target): ReturnType<typeof callerIdentity> {
  const caller = await callerIdentity(target);
  const { name, account } = target.environment;
  if (caller.account === account) return caller;
  throw new UserError(`${name}: log in to AWS account ${account}. You are logged in to ${caller.account}.`);
}

interface SdkError extends Error {
  /** Present if there was no response. */
  readonly code?: string;
  readonly $metadata?: { readonly httpStatusCode?: number };
}

/**
 * Translates an error of the AWS SDK into a sentence for the user.
 *
 * @param what What has failed, for example `Cannot read the bucket x`. Omitted if no request could have succeeded.
 */
export function awsRefusal(what: string, { name, message, code, $metadata }: SdkError): Error {
  const status = $metadata?.httpStatusCode;
  const login = howToLogIn(message);
  if (/ExpiredToken/.test(name) || /(session|token)\b.*\bexpired/i.test(message)) {
    return new UserError(`The login to AWS has expired. ${login}`);
  }
  if (/CredentialsProviderError|TokenProviderError/.test(name)) return new UserError(`Not logged in to AWS. ${login}`);
  if (/InvalidClientTokenId|UnrecognizedClient|InvalidAccessKeyId/.test(name)) {
    return new UserError(`AWS rejects the access key. ${login}`);
  }
  if (name === 'TimeoutError' || (code && !status)) {
    return new UserError(`AWS cannot be reached (${code ?? 'timeout'}). Check the network connection and the region.`);
  }
  const action = /not authorized to perform: ([\w:-]+)/.exec(message)?.[1];
  if (action) return new UserError(`${what}: access denied. Your role needs the permission ${action}.`);
  if (status === 403 || /AccessDenied/.test(name)) {
    return new UserError(`${what}: access denied. Check the permissions of your role, and the account.`);
  }
  if (status === 301 || name === 'AuthorizationHeaderMalformed') {
    return new UserError(`${what}: it is in another AWS region. Check the region of the environment.`);
  }
  if (/NoSuchBucket|NotFound/.test(name)) return new UserError(`${what}: it does not exist.`);
  if (status === 429 || /Throttl|TooManyRequests|SlowDown|RequestLimitExceeded/.test(name)) {
    return new UserError(`${what}: AWS is throttling requests. Try again in a minute.`);
  }
  return new UserError(`${what}: ${message.startsWith(name) ? message : `${name}: ${message}`}`);
}

/** @param message Of the AWS SDK, which mentions single sign-on if the profile uses it. */
function howToLogIn(message: string): string {
  if (/\bsso\b/i.test(message)) return 'Run `aws sso login`, then this command again.';
  if (isSetInShell('AWS_ACCESS_KEY_ID')) {
    return 'Replace the credentials in AWS_ACCESS_KEY_ID and the variables that belong to it, then run this command again.';
  }
  return 'Log in, for example with `aws sso login`, then run this command again.';
}
