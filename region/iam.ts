import { UserError } from '../constructs/user-error';

const versions = { ec2: '2016-11-15', iam: '2010-05-08', sts: '2011-06-15' } as const;
type Service = keyof typeof versions;

/** Session of an IAM role. */
interface Session {
  readonly accessKey: string;
  readonly secret: string;
  readonly token: string;
}

/** Clients of EC2, IAM and STS, at their own addresses or at AWS_ENDPOINT_URL. moto checks no signature, so none is computed. */
export class Iam {
  constructor(private readonly region: string) {}

  /**
   * @param accessKey In whose name. @default - a key of the account
   * @returns XML.
   * @throws UserError with the answer of moto if it refuses the request.
   */
  async query(service: Service, parameters: Readonly<Record<string, string>>, accessKey = 'emulated'): Promise<string> {
    const headers = { authorization: this.authorization(service, accessKey, 'host') };
    const body = new URLSearchParams({ ...parameters, Version: versions[service] });
    const host = service === 'iam' ? 'iam.amazonaws.com' : `${service}.${this.region}.amazonaws.com`;
    const answer = await fetch(process.env['AWS_ENDPOINT_URL'] ?? `https://${host}`, { method: 'POST', headers, body });
    const text = await answer.text();
    if (!answer.ok) throw new UserError(`${parameters['Action']}: ${text}`);
    return text;
  }

  /** Creates a role, unless it exists. @param arn For example `arn:aws:iam::123456789012:role/path/name`. */
  async createRole(arn: string): Promise<void> {
    const [, path, name] = /:role(\/(?:.+\/)?)([^/]+)$/.exec(arn)!;
    const role = { RoleName: name!, Path: path!, AssumeRolePolicyDocument: '{}' };
    await this.query('iam', { Action: 'CreateRole', ...role }).catch((error: Error) => {
      if (!error.message.includes('EntityAlreadyExists')) throw error;
    });
  }

  async assumeRole(arn: string): Promise<Session> {
    const answer = await this.query('sts', { Action: 'AssumeRole', RoleArn: arn, RoleSessionName: 'test' });
    const [accessKey, secret, token] = ['AccessKeyId', 'SecretAccessKey', 'SessionToken'].map((tag) =>
      element(tag, answer),
    );
    return { accessKey: accessKey!, secret: secret!, token: token! };
  }

  /** ARN of the holder of an access key. */
  async callerOf(accessKey: string): Promise<string> {
    return element('Arn', await this.query('sts', { Action: 'GetCallerIdentity' }, accessKey));
  }

  /** Token with which a session logs in to a cluster: a signed request to STS. */
  clusterTokenOf({ accessKey }: Session): string {
    const query = new URLSearchParams({ 'X-Amz-Credential': this.credential('sts', accessKey) });
    return `k8s-aws-v1.${Buffer.from(`https://sts.${this.region}.amazonaws.com/?${query}`).toString('base64url')}`;
  }

  /** Body with which a session logs in to Vault: a signed request, which Vault sends to STS. */
  loginOf({ accessKey, token }: Session, serverId: string) {
    const headers = {
      'Content-Type': 'application/x-www-form-urlencoded; charset=utf-8',
      'X-Amz-Security-Token': token,
      'X-Vault-AWS-IAM-Server-ID': serverId,
      Authorization: this.authorization('sts', accessKey, 'content-type;host;x-vault-aws-iam-server-id'),
    };
    const encode = (text: string) => Buffer.from(text).toString('base64');
    return {
      iam_http_request_method: 'POST',
      iam_request_url: encode(`https://sts.${this.region}.amazonaws.com/`),
      iam_request_body: encode('Action=GetCallerIdentity&Version=2011-06-15'),
      iam_request_headers: encode(JSON.stringify(headers)),
    };
  }

  private authorization(service: Service, accessKey: string, signedHeaders: string): string {
    return `AWS4-HMAC-SHA256 Credential=${this.credential(service, accessKey)}, SignedHeaders=${signedHeaders}, Signature=0`;
  }

  private credential(service: Service, accessKey: string): string {
    return `${accessKey}/20260101/${this.region}/${service}/aws4_request`;
  }
}

/** Text of the first element with this name. @throws UserError if there is none. */
export function element(name: string, xml: string): string {
  const [, text] = new RegExp(`<${name}>([^<]+)`).exec(xml) ?? [];
  if (text) return text;
  throw new UserError(`moto answers without ${name}: ${xml}`);
}

/** Variables with which AWS clients and Terraform use a session. */
export function sessionVariables({ accessKey, secret, token }: Session): NodeJS.ProcessEnv {
  return { AWS_ACCESS_KEY_ID: accessKey, AWS_SECRET_ACCESS_KEY: secret, AWS_SESSION_TOKEN: token };
}
