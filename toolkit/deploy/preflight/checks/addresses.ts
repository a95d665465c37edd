import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { connect } from 'node:net';
import { ok, warning } from '../../../../checks/compliance/finding';
import type { SynthesizedElement } from '../../../../synth/synthesized-stack';
import type { Check } from '../../../operate/doctor/check';

export const hostname: Check = {
  id: 'hostname',
  why: 'Clients outside the cluster, and CI, reach Vault by this name.',
  run: async ({ environment }) => {
    const host = environment.vault.loadBalancer?.hostname;
    if (!host) return ok('not configured');
    const found = await lookup(host).catch(() => undefined);
    if (found) return ok(`${host} is ${found.address}`);
    return warning(
      `${host} has no address`,
      `after the stack ${environment.name}-vault-server is applied, create a CNAME record with the address that this prints: ` +
        "kubectl get service -n vault -o jsonpath='{..ingress..hostname}'",
    );
  },
};

export const databases: Check = {
  id: 'databases',
  why: 'Vault connects to the databases of a tenant when the tenant is applied.',
  run: async ({ stacks }) => {
    const connections = stacks.flatMap((stack) => stack.resources('vault_database_secret_backend_connection'));
    const addresses = [...new Set(connections.map(addressOf))];
    const reached = await Promise.all(addresses.map(isOpen));
    const others = addresses.filter((_, index) => !reached[index]);
    if (others.length === 0) return ok(addresses.join(', ') || 'no tenant needs one');
    return warning(
      `not reachable from here: ${others.join(', ')}`,
      'start each with TLS, and set its first password as TF_VAR_<connection>_password before you apply the tenant; ' +
        'or remove the tenant from the environment',
    );
  },
};

/** Host and port of a database connection. */
function addressOf({ config }: SynthesizedElement): string {
  const text = JSON.stringify(config);
  const [, host, port] = /\}\}@(?:tcp\()?([^:/]+):(\d+)/.exec(text) ?? [];
  return host ? `${host}:${port}` : `${/"host":"([^"]+)/.exec(text)?.[1]}:${/"port":(\d+)/.exec(text)?.[1]}`;
}

async function isOpen(address: string): Promise<boolean> {
  const [host = '', port] = address.split(':');
  const socket = connect({ host, port: Number(port) });
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(3000) });
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}
