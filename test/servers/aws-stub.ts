import type { IncomingHttpHeaders } from 'node:http';
import { buffer, text } from 'node:stream/consumers';
import { listen } from '../../region/listen';

/** Answers of AWS, by what is asked: `DescribeKey`, `GetCallerIdentity`, or method and path of S3: `GET /bucket?versioning`. */
export type AwsAnswers = Readonly<Record<string, AwsAnswer | ((request: URLSearchParams) => AwsAnswer)>>;
type AwsAnswer = { readonly status?: number; readonly body?: string | object };

/** Answer of IAM about a role or an identity provider that does not exist. */
export const noSuchEntity: AwsAnswer = {
  status: 404,
  body: '<ErrorResponse><Error><Code>NoSuchEntity</Code><Message>not found</Message></Error></ErrorResponse>',
};

/** IAM of an account with these roles. It finds a role by its name, in any case. */
export function accountWithRoles(...arns: readonly string[]): AwsAnswers {
  return {
    GetRole: (request) => {
      const arn = arns.find((one) => one.toLowerCase().endsWith(`/${request.get('RoleName')!.toLowerCase()}`));
      if (!arn) return noSuchEntity;
      return {
        body: `<GetRoleResponse><GetRoleResult><Role><Arn>${arn}</Arn></Role></GetRoleResult></GetRoleResponse>`,
      };
    },
  };
}

/** Answer of EC2 with one list. @param items XML of each item. */
export function ec2Answer(list: string, items: readonly string[]): AwsAnswer {
  return { body: `<Response><${list}>${items.map((item) => `<item>${item}</item>`).join('')}</${list}></Response>` };
}

/** Answers where `answers` say how, and 404 elsewhere. What AWS itself does, an emulator of it shows in the end-to-end run. */
export async function awsStub(answers: () => AwsAnswers) {
  /** Bodies of all requests. */
  const requests: string[] = [];
  const headers: IncomingHttpHeaders[] = [];
  const { server, url, stop } = await listen();
  server.on('request', async (request, response) => {
    const sent = await text(request);
    requests.push(sent);
    headers.push(request.headers);
    const target = String(request.headers['x-amz-target'] ?? '').split('.')[1];
    const action = /Action=(\w+)/.exec(sent)?.[1];
    const { pathname, searchParams } = new URL(request.url!, 'http://127.0.0.1');
    const setting = ['versioning', 'location', 'policy', 'lifecycle', 'publicAccessBlock'].find((one) =>
      searchParams.has(one),
    );
    const url = `${pathname.replace(/\/$/, '')}${setting ? `?${setting}` : ''}`;
    const answer = answers()[target ?? action ?? `${request.method} ${url}`] ?? { status: 404 };
    const { status = 200, body = '' } = typeof answer === 'function' ? answer(new URLSearchParams(sent)) : answer;
    response.writeHead(status, { 'content-type': 'text/xml' });
    response.end(typeof body === 'string' ? body : JSON.stringify(body));
  });
  return { url, requests, headers, stop };
}

interface StubbedObject {
  readonly body: Buffer;
  readonly headers: Readonly<Record<string, unknown>>;
  /** Time of the upload. @default - the time in the key */
  readonly modified?: string;
}

/** S3 objects by key, and one KMS key. */
interface StubbedAws {
  readonly objects: Map<string, StubbedObject>;
  key: { KeyId: string; KeyState: string; Arn?: string; DeletionDate?: number } | undefined;
}

/** Answers the requests of `strongroom snapshot` to S3 and KMS. The end-to-end run uses moto instead. */
export async function snapshotStoreStub() {
  const aws: StubbedAws = { objects: new Map(), key: undefined };
  /** The expected owner of the bucket in each request. */
  const owners: unknown[] = [];
  const { server, url, stop } = await listen();
  server.on('request', async (incoming, outgoing) => {
    const body = await buffer(incoming);
    const url = new URL(incoming.url!, 'http://stub');
    const key = url.pathname.split('/').slice(2).join('/');
    owners.push(incoming.headers['x-amz-expected-bucket-owner']);
    const object = aws.objects.get(key);
    if (String(incoming.headers['x-amz-target']).endsWith('DescribeKey')) {
      outgoing.statusCode = aws.key ? 200 : 400;
      outgoing.end(
        JSON.stringify(aws.key ? { KeyMetadata: aws.key } : { __type: 'NotFoundException', message: 'no key' }),
      );
    } else if (incoming.method === 'PUT') {
      aws.objects.set(key, { body, headers: incoming.headers });
      outgoing.end();
    } else if (url.searchParams.has('list-type')) {
      const contents = [...aws.objects].map(([name, { body, modified = timeIn(name) }]) => {
        const properties = `<Size>${body.length}</Size><LastModified>${modified}</LastModified>`;
        return `<Contents><Key>${name}</Key>${properties}</Contents>`;
      });
      outgoing.end(`<ListBucketResult>${contents.join('')}</ListBucketResult>`);
    } else if (object) {
      for (const [name, value] of Object.entries(object.headers)) {
        if (name.startsWith('x-amz-meta-')) outgoing.setHeader(name, String(value));
      }
      outgoing.end(object.body);
    } else {
      outgoing.statusCode = 404;
      outgoing.end('<Error><Code>NoSuchKey</Code><Message>gone</Message></Error>');
    }
  });
  return { aws, owners, address: url, stop };
}

/** Time in the name of a snapshot, as S3 writes times. For any other key, the start of 2026. */
export function timeIn(key: string): string {
  const [, ...parts] = /(\d{4})(..)(..)_(..)(..)(..)/.exec(key) ?? ['', '2026', '01', '01', '00', '00', '00'];
  return `${parts.slice(0, 3).join('-')}T${parts.slice(3).join(':')}Z`;
}
