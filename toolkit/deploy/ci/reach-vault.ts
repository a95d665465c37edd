import { mkdirSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Environment } from '../../../config/environment';
import { UserError } from '../../../constructs/user-error';
import { releaseName } from '../../../constructs/vault-server/names';
import { publishedCaName } from '../../../constructs/vault-server/published-ca';
import { platform } from '../../../stacks/names';
import { inProject } from '../../../synth/load-project';
import { ambient } from '../../ambient';
import { logInToCluster } from '../../clients/kubectl';
import { VaultClient } from '../../clients/vault';

/** A saved plan contains the address of Vault, so all jobs use the same port. */
const PORT = 18200;

/**
 * Sets VAULT_CACERT to the CA that the cluster publishes. If Vault has no load balancer, also forwards a port, and sets VAULT_ADDR. An
 * existing Vault has its address and its CA in the environment.
 *
 * @returns a function that ends the port-forward, if there is one.
 * @throws UserError if the cluster cannot be reached, or has no Vault yet.
 */
export async function reachVault(environment: Environment): Promise<(() => Promise<void>) | undefined> {
  const { vault: existing } = environment.existing;
  if (existing) return existing.ca ? trust(environment, existing.ca) : undefined;
  const { vaultNamespace: namespace } = platform;
  const kubectl = await logInToCluster(ambient(environment));
  // A single request, because a runner outside the VPC gets no answer.
  const path = `/api/v1/namespaces/${namespace}/configmaps/${publishedCaName}`;
  const ca = JSON.parse(await kubectl.run('get', '--raw', path, '--request-timeout=20s')).data?.['ca.crt'];
  if (!ca) throw new UserError('its CA is not published yet');
  trust(environment, ca);
  if (environment.vault.loadBalancer) return undefined;

  const start = () => kubectl.portForward(namespace, `service/${releaseName}-active`, 8200, PORT);
  let forward = await start();
  let needed = true;
  process.env['VAULT_ADDR'] = `https://127.0.0.1:${PORT}`;
  const vault = new VaultClient(process.env['VAULT_ADDR'], ca);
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
  return async () => {
    needed = false;
    await Promise.all([forward.stop(), renewing]);
  };
}

function trust({ name }: Environment, ca: string): undefined {
  const file = resolve(inProject('.strongroom'), `${name}-vault-ca.crt`);
  mkdirSync(inProject('.strongroom'), { recursive: true });
  writeFileSync(file, ca);
  process.env['VAULT_CACERT'] = file;
}
