import { verify } from 'node:crypto';
import { once } from 'node:events';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import type { IdentityProvider } from '../../region/identity-provider';
import { listen } from '../../region/listen';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { AwsAccount } from '../constructs/ci/aws-account';

interface Post {
  readonly number: number;
  readonly id: number;
  readonly user: { readonly login: string };
  body: string;
  state?: string;
}

const issuer = 'token.actions.githubusercontent.com';

/**
 * What jobs of GitHub Actions talk to: the service that signs their tokens, the API for comments and issues, and STS of AWS. The trust policies
 * of the synthesized roles decide who can log in. An emulator of AWS answers all other requests to STS.
 */
export class Github {
  readonly comments: Post[] = [];
  readonly issues: Post[] = [];
  /** Claims of the job that runs now. */
  claims: Readonly<Record<string, string>> = {};
  private readonly account: AwsAccount;

  private constructor(
    private readonly server: Server,
    readonly url: string,
    private readonly signer: IdentityProvider,
    private readonly aws: string,
    stacks: readonly SynthesizedStack[],
  ) {
    this.account = new AwsAccount(stacks, stacks[0]!.environment.name);
    server.on('request', (request, response) => void this.answer(request, response));
  }

  /** @param aws URL of the emulator. */
  static async start(aws: string, stacks: readonly SynthesizedStack[], signer: IdentityProvider): Promise<Github> {
    const { server, url } = await listen();
    return new Github(server, url, signer, aws, stacks);
  }

  async stop(): Promise<void> {
    this.server.closeAllConnections();
    await once(this.server.close(), 'close');
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname, searchParams } = new URL(request.url!, this.url);
    const sent = await text(request);
    const json = (value: unknown) => response.end(JSON.stringify(value));
    if (pathname === '/token')
      return void json({
        value: this.signer.token({ ...this.claims, iss: `https://${issuer}`, aud: searchParams.get('audience') }),
      });
    if (pathname !== '/') {
      const posts = pathname.includes('/comments') ? this.comments : this.issues;
      if (request.method === 'GET') return void json(posts.filter(({ state }) => state !== 'closed'));
      const number = Number(pathname.split('/').at(-1));
      const post = posts.find((one) => one.number === number);
      if (post) return void json(Object.assign(post, JSON.parse(sent)));
      const next = posts.length + 1;
      posts.push({ number: next, id: next, user: { login: 'github-actions[bot]' }, ...JSON.parse(sent) });
      return void json(posts.at(-1));
    }
    const form = new URLSearchParams(sent);
    if (form.get('Action') === 'AssumeRoleWithWebIdentity' && !(await this.trusts(form))) {
      response.statusCode = 403;
      return void response.end(
        '<ErrorResponse><Error><Code>AccessDenied</Code><Message>Not authorized to perform sts:AssumeRoleWithWebIdentity</Message></Error></ErrorResponse>',
      );
    }
    const { host: _, 'content-length': __, connection: ___, ...headers } = request.headers;
    const answer = await fetch(this.aws, { method: 'POST', headers: headers as Record<string, string>, body: sent });
    response.writeHead(answer.status, { 'content-type': answer.headers.get('content-type') ?? 'text/xml' });
    response.end(await answer.text());
  }

  /** Whether the token is signed, and the trust policy of the role accepts its claims. */
  private async trusts(form: URLSearchParams): Promise<boolean> {
    const [head = '', payload = '', signature = ''] = form.get('WebIdentityToken')!.split('.');
    const key = this.signer.keys.publicKey;
    if (!verify('sha256', Buffer.from(`${head}.${payload}`), key, Buffer.from(signature, 'base64url'))) return false;
    const claims = Object.entries(JSON.parse(Buffer.from(payload, 'base64url').toString()));
    const context = Object.fromEntries(claims.map(([claim, value]) => [`${issuer}:${claim}`, String(value)]));
    const principal = this.account.arn('iam', `oidc-provider/${issuer}`);
    return this.account.decide({ principal }, 'sts:AssumeRoleWithWebIdentity', form.get('RoleArn')!, context).allowed;
  }
}
