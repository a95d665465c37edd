import { fetchWithRetries } from '../../checks/retries';
import { proxyFor } from './proxy';

interface WebRequest {
  /** @default 'GET' */
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Timeout of each attempt. @default 10 */
  readonly seconds?: number;
}

/** `fetch` with a timeout, and with the retries and the proxy of all clients. Commands use it for every host but Vault and AWS. */
export function request(url: string, { seconds = 10, ...options }: WebRequest = {}): Promise<Response> {
  return fetchWithRetries(options.method ?? 'GET', async () => {
    const init = { ...options, signal: AbortSignal.timeout(seconds * 1000) };
    const proxy = proxyFor(new URL(url));
    if (!proxy) return fetch(url, init);
    // The `fetch` of Node.js accepts only a dispatcher of its own version of undici.
    const undici = await import('undici');
    return (await undici.fetch(url, { ...init, dispatcher: new undici.ProxyAgent(proxy.href) })) as Response;
  });
}
