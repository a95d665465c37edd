import { createHash, generateKeyPairSync, randomBytes, sign } from 'node:crypto';
import type { IncomingMessage, Server } from 'node:http';
import { text } from 'node:stream/consumers';
import { type Listener, listen } from './listen';

/** A login that waits until Vault exchanges its code for a token. */
interface Login {
  readonly claims: object;
  readonly challenge: string | null;
}

/** Signs tokens in place of GitHub and GitLab, and logs people in. It is the issuer at every host name that leads to it. */
export class IdentityProvider {
  /** Vault's client. */
  readonly client = { id: 'vault', secret: randomBytes(24).toString('hex') };
  readonly keys = generateKeyPairSync('rsa', { modulusLength: 2048 });
  private readonly logins = new Map<string, Login>();

  private constructor(
    server: Server,
    readonly url: string,
    readonly stop: () => Promise<void>,
  ) {
    server.on('request', async (request, response) => {
      const answer = await this.answer(request);
      response.writeHead(answer ? 200 : 400, { 'content-type': 'application/json' });
      response.end(JSON.stringify(answer ?? {}));
    });
  }

  /** @param listener Where it listens. @default - on this machine only */
  static async start(listener?: Listener): Promise<IdentityProvider> {
    const { server, url, stop } = await listen(listener);
    return new IdentityProvider(server, url, stop);
  }

  /** Returns a token that is valid for five minutes. @param claims Can have `iss`. @default - the URL of this server */
  token(claims: object): string {
    const now = Math.floor(Date.now() / 1000);
    const encode = (part: object) => Buffer.from(JSON.stringify(part)).toString('base64url');
    const payload = { iss: this.url, iat: now, nbf: now, exp: now + 300, ...claims };
    const signed = `${encode({ alg: 'RS256', typ: 'JWT', kid: 'test' })}.${encode(payload)}`;
    return `${signed}.${sign('sha256', Buffer.from(signed), this.keys.privateKey).toString('base64url')}`;
  }

  /**
   * Logs a person in, as their browser would.
   *
   * @param request URL that Vault sends the browser to.
   * @returns the query with which the browser comes back to Vault.
   */
  logIn(request: string, person: string, groups: readonly string[]): URLSearchParams {
    const { origin: iss, searchParams } = new URL(request);
    const code = randomBytes(24).toString('base64url');
    const claims = { iss, sub: person, groups, aud: this.client.id, nonce: searchParams.get('nonce') };
    this.logins.set(code, { claims, challenge: searchParams.get('code_challenge') });
    return new URLSearchParams({ code, state: searchParams.get('state')! });
  }

  private async answer(request: IncomingMessage): Promise<object | undefined> {
    const url = `${new URL(this.url).protocol}//${request.headers.host}`;
    if (request.url === '/.well-known/openid-configuration') {
      return {
        issuer: url,
        jwks_uri: `${url}/keys`,
        authorization_endpoint: `${url}/authorize`,
        token_endpoint: `${url}/token`,
        response_types_supported: ['code'],
        subject_types_supported: ['public'],
        id_token_signing_alg_values_supported: ['RS256'],
      };
    }
    if (request.url === '/keys') {
      return { keys: [{ ...this.keys.publicKey.export({ format: 'jwk' }), kid: 'test', use: 'sig', alg: 'RS256' }] };
    }
    const form = new URLSearchParams(await text(request));
    const basic = Buffer.from(request.headers.authorization?.replace('Basic ', '') ?? '', 'base64').toString();
    const [id, secret] = basic ? basic.split(':') : [form.get('client_id'), form.get('client_secret')];
    const login = this.logins.get(form.get('code') ?? '');
    const verifier = form.get('code_verifier');
    const challenge = verifier && createHash('sha256').update(verifier).digest('base64url');
    if (!login || id !== this.client.id || secret !== this.client.secret || challenge !== login.challenge) {
      return undefined;
    }
    return { access_token: 'unused', token_type: 'Bearer', expires_in: 300, id_token: this.token(login.claims) };
  }
}
