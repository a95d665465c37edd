import { mkdirSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { UserError } from '../../../constructs/user-error';
import { releaseName } from '../../../constructs/vault-server/names';
import { publishedCaName } from '../../../constructs/vault-server/published-ca';
import { platform } from '../../../stacks/names';
import { logInToCluster } from '../../clients/kubectl';
import { vaultClient } from '../../clients/vault-connection';
import type { EnvironmentContext } from '../../context';
import type { Identity, Variables } from '../../identity';

/** A saved plan contains the address of Vault, so all jobs use the same port. */
const PORT = 18200;

/** A network path to Vault. */
export interface VaultRoute {
  /** The caller, with the variables that use this path. */
  readonly identity: Identity;
  /** Ends the port-forward, if there is one. */
  close?(): Promise<void>;
}

/**
 * Trusts the CA that the cluster publishes. If Vault has no load balancer, also forwards a port. An existing Vault has its address and
 * its CA in the environment.
 *
 * @throws UserError if the cluster cannot be reached, or has no Vault yet.
 */
export async function reachVault(context: EnvironmentContext): Promise<VaultRoute> {
  const { environment } = context;
  const { vault: existing } = environment.existing;
  if (existing) return { identity: context.identity.with(existing.ca ? trust(context, existing.ca) : {}) };
  const { vaultNamespace: namespace } = platform;
  const kubectl = await logInToCluster(context);
  // A single request, because a runner outside the VPC gets no answer.
  const path = `/api/v1/namespaces/${namespace}/configmaps/${publishedCaName}`;
  const ca = JSON.parse(await kubectl.run('get', '--raw', path, '--request-timeout=20s')).data?.['ca.crt'];
  if (!ca) throw new UserError('its CA is not published yet');
  const identity = kubectl.identity.with(trust(context, ca));
  if (environment.vault.loadBalancer) return { identity };

  const forwarded = identity.with({ VAULT_ADDR: `https://127.0.0.1:${PORT}` });
  const { vault } = vaultClient({ identity: forwarded, stacks: [] });
  const start = () => kubectl.portForward(namespace, `service/${releaseName}-active`, 8200, PORT);
  let forward = await start();
  let needed = true;
  // A port-forward ends when a connection is reset. If an apply replaces the node of its pod, it hangs instead.
  const renewing = (async () => {
    while (needed) {
      await Promise.race([forward.ended, sleep(5000, undefined, { ref: false })]);
      if (await vault.health(10).catch(() => undefined)) continue;
      await forward.stop();
      if (needed) forward = await start().catch(() => sleep(1000, forward));
    }
    await forward.stop();
  })();
  const close = async () => {
    needed = false;
    await Promise.all([forward.stop(), renewing]);
  };
  return { identity: forwarded, close };
}

/** Writes a CA to a file, and returns the variable that names it. */
function trust({ project, environment }: EnvironmentContext, ca: string): Variables {
  const folder = resolve(project.root, '.strongroom');
  const file = resolve(folder, `${environment.name}-vault-ca.crt`);
  mkdirSync(folder, { recursive: true });
  writeFileSync(file, ca);
  return { VAULT_CACERT: file };
}
