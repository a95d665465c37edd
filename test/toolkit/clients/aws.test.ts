import { type AddressInfo, createServer, type Socket } from 'node:net';
import { GetCallerIdentityCommand, STSClient } from '@aws-sdk/client-sts';
import { attempts } from '../../../checks/retries';
import { awsAccessAs, awsRefusal } from '../../../toolkit/clients/aws';
import { useAws } from '../../cli/use-aws';
import { restoreAfterEach } from '../../conditions';
import { awsAccess, targetOf } from '../../context';
import { awsStub } from '../../servers/aws-stub';

restoreAfterEach();

const sockets: Socket[] = [];
const silent = createServer((socket) => sockets.push(socket.resume().on('error', () => {})));
beforeAll(() => new Promise<void>((resolve) => silent.listen(0, '127.0.0.1', resolve)));
afterAll(() => silent.close());

useAws(() => `http://127.0.0.1:${(silent.address() as AddressInfo).port}`);

test('a request without a response times out, and its connection is closed', async () => {
  const access = awsAccess({ region: 'eu-west-1' });
  const requestHandler = { ...access.requestHandler, requestTimeout: 100 };
  const client = new STSClient({ ...access, requestHandler });
  await expect(client.send(new GetCallerIdentityCommand({}))).rejects.toMatchObject({ name: 'TimeoutError' });
  await Promise.all(sockets.map((socket) => socket.destroyed || new Promise((closed) => socket.once('close', closed))));
  expect(sockets).toHaveLength(attempts.interrupted);
});

const error = (name: string, message = '', more = {}) => Object.assign(new Error(message), { name, ...more });
const status = (httpStatusCode: number) => ({ $metadata: { httpStatusCode } });
const denied = 'User: arn:aws:iam::1:role/ci is not authorized to perform: kms:DescribeKey on resource: k';

const login = 'Log in, for example with `aws sso login`, then run this command again.';

test.each<[Error, string]>([
  [error('CredentialsProviderError'), `Not logged in to AWS. ${login}`],
  [
    error('CredentialsProviderError', 'The SSO session associated with this profile has expired.'),
    'The login to AWS has expired. Run `aws sso login`, then this command again.',
  ],
  [error('ExpiredToken'), `The login to AWS has expired. ${login}`],
  [error('InvalidClientTokenId'), `AWS rejects the access key. ${login}`],
  [
    error('Error', 'getaddrinfo ENOTFOUND x', { code: 'ENOTFOUND' }),
    'AWS cannot be reached (ENOTFOUND). Check the network connection and the region.',
  ],
  [error('TimeoutError'), 'AWS cannot be reached (timeout). Check the network connection and the region.'],
  [
    error('AccessDeniedException', denied),
    'Cannot read x: access denied. Your role needs the permission kms:DescribeKey.',
  ],
  [
    error('Unknown', '', status(403)),
    'Cannot read x: access denied. Check the permissions of your role, and the account.',
  ],
  [
    error('PermanentRedirect', '', status(301)),
    'Cannot read x: it is in another AWS region. Check the region of the environment.',
  ],
  [error('NoSuchBucket', 'The specified bucket does not exist'), 'Cannot read x: it does not exist.'],
  [error('ThrottlingException'), 'Cannot read x: AWS is throttling requests. Try again in a minute.'],
  [error('ValidationException', 'x is too long'), 'Cannot read x: ValidationException: x is too long'],
])('%s becomes: %s', (given, sentence) => {
  process.env['AWS_ACCESS_KEY_ID'] = '';
  expect(awsRefusal('Cannot read x', given).message).toBe(sentence);
});

test('expired credentials in variables have to be replaced there', () => {
  process.env['AWS_ACCESS_KEY_ID'] = 'expired';
  expect(awsRefusal('Cannot read x', error('ExpiredToken')).message).toMatch(
    /^The login to AWS has expired\. Replace the credentials in AWS_ACCESS_KEY_ID /,
  );
});

describe('requests as an IAM role', () => {
  const role = 'arn:aws:iam::111122223333:role/recovery/ceremony';
  let caller: string;
  let stub: Awaited<ReturnType<typeof awsStub>>;
  beforeAll(async () => {
    const answer = (action: string, result: string) => ({
      body: `<${action}Response><${action}Result>${result}</${action}Result></${action}Response>`,
    });
    const session =
      '<AccessKeyId>assumed</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>';
    stub = await awsStub(() => ({
      GetCallerIdentity: answer('GetCallerIdentity', `<Arn>arn:aws:sts::111122223333:assumed-role/${caller}/me</Arn>`),
      AssumeRole: answer('AssumeRole', `<Credentials>${session}</Credentials>`),
    }));
  });
  afterAll(() => stub.stop());
  useAws(() => stub.url);
  const accessKey = async () => (await awsAccessAs(targetOf({ region: 'eu-west-1' }), role).credentials()).accessKeyId;

  test('have the credentials of that role, which the caller assumes', async () => {
    caller = 'break-glass';
    expect(await accessKey()).toBe('assumed');
  });

  test('have the own credentials of a caller with that role', async () => {
    caller = 'ceremony';
    expect(await accessKey()).toBe(process.env['AWS_ACCESS_KEY_ID']);
  });
});
