import { Agent, type RequestOptions } from 'node:https';
import type { Duplex } from 'node:stream';
import { HttpsProxyAgent } from 'hpagent';
import ipaddr from 'ipaddr.js';
import { UserError } from '../../constructs/user-error';
import { machineVariables } from '../machine';

/**
 * The proxy for a URL, by the rules of Terraform and `kubectl`. Loopback addresses, and so port-forwards, never have one.
 *
 * @throws UserError if the variable is not the URL of an HTTP proxy.
 * @see https://pkg.go.dev/golang.org/x/net/http/httpproxy#Config
 */
export function proxyFor(url: URL, variables: NodeJS.ProcessEnv = machineVariables()): URL | undefined {
  const read = (name: string) => variables[name] || variables[name.toLowerCase()] || '';
  const name = url.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY';
  const given = read(name).trim();
  const direct = ['localhost', '127.0.0.0/8', '::1', ...read('NO_PROXY').toLowerCase().split(',')];
  if (!given || direct.some((entry) => covers(entry.trim(), url))) return undefined;
  const proxy = given.includes('://') ? given : `http://${given}`;
  if (/^https?:/i.test(proxy) && URL.canParse(proxy)) return new URL(proxy);
  // The value can have a password.
  throw new UserError(`${name} is not the URL of an HTTP proxy. Write it as http://proxy.example.org:3128.`);
}

/** @param entry Of NO_PROXY: `*`, a range, or an address or domain with an optional port. A leading dot means subdomains only. */
function covers(entry: string, { hostname, port, protocol }: URL): boolean {
  if (entry === '*') return true;
  const host = hostname.replace(/^\[|\]$/g, '');
  const address = ipaddr.isValid(host) ? ipaddr.parse(host) : undefined;
  if (ipaddr.isValidCIDR(entry)) {
    const range = ipaddr.parseCIDR(entry);
    return address?.kind() === range[0].kind() && address.match(range);
  }
  const [, name = entry, onlyPort] = /^\[(.+)\](?::(\d+))?$/.exec(entry) ?? /^([^:]+):(\d+)$/.exec(entry) ?? [];
  if (!name || (onlyPort && onlyPort !== (port || (protocol === 'https:' ? '443' : '80')))) return false;
  if (address) return ipaddr.isValid(name) && ipaddr.parse(name).toString() === address.toString();
  const domain = name.replace(/^\*\./, '.');
  return domain.startsWith('.') ? host.endsWith(domain) : host === domain || host.endsWith(`.${domain}`);
}

/** An agent for HTTPS that connects to each host directly, or through a tunnel of its proxy. TLS ends at the host in both cases. */
export class ProxiedAgent extends Agent {
  override createConnection(
    options: RequestOptions,
    connected: (error: Error | null, socket: Duplex) => void,
  ): Duplex | null | undefined {
    const host = String(options.host);
    let proxy: URL | undefined;
    const fail = (error: Error) => connected(error, undefined as never);
    try {
      proxy = proxyFor(new URL(`https://${host.includes(':') ? `[${host}]` : host}:${options.port}`));
    } catch (error) {
      return void fail(error as Error);
    }
    if (!proxy) return super.createConnection(options, connected);
    const { host: proxyHost } = proxy;
    const tunnel = new HttpsProxyAgent({ proxy, keepAlive: true });
    return tunnel.createConnection({ ...options, timeout: options.timeout || 10_000 }, (error, socket) =>
      error ? fail(proxyRefusal(proxyHost, host, error)) : connected(null, socket),
    );
  }
}

/** The error for a tunnel that could not be opened. */
function proxyRefusal(proxy: string, host: string, { code, message }: NodeJS.ErrnoException): UserError {
  return new UserError(
    `The proxy ${proxy} does not connect to ${host} (${code ?? message}). Check HTTPS_PROXY, or add the host to NO_PROXY.`,
  );
}
