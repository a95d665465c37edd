import { failure, ok, warning } from '../../../../checks/compliance/finding';
import { compareVersions } from '../../../../config/compare-versions';
import { versionsOf } from '../../../../config/versions-of';
import { UserError } from '../../../../constructs/user-error';
import { readAutopilot } from '../../../clients/autopilot';
import { connectToVault, vaultClient } from '../../../clients/vault-connection';
import { counted } from '../../../text';
import { restoreRelease } from '../../release-drift';
import type { Check } from '../check';

export const vault: Check = {
  id: 'vault',
  why: 'No client can read a secret while Vault is sealed or cannot be reached.',
  run: async (context) => {
    const { environment } = context;
    const { address, vault } = vaultClient(context);
    const health = await vault.health().catch((error: NodeJS.ErrnoException) => error);
    if (health instanceof Error) {
      return failure(
        health.code ? `${address} does not answer (${health.code})` : health.message,
        'check VAULT_ADDR, VAULT_CACERT and the network; if nobody else can reach Vault, check its pods',
      );
    }
    const { state, version } = health;
    const fix = {
      sealed: 'see its log; Vault unseals by itself as soon as it can use the seal key',
      'not initialized': `run: npx strongroom init ${environment.name}`,
    };
    if (state === 'sealed' || state === 'not initialized')
      return failure(`${address} is ${state}`, environment.existing.vault ? 'ask its owner' : fix[state]);
    return ok(`Vault ${version} at ${address} is unsealed`);
  },
};

export const vaultVersion: Check = {
  id: 'vault-version',
  why: 'A version that the program does not name was set by hand, or has not been deployed yet.',
  run: async (context) => {
    const { environment } = context;
    const { name } = environment;
    const { version } = await vaultClient(context)
      .vault.health()
      .catch(() => {
        throw new UserError('Vault does not answer.');
      });
    const { tag } = versionsOf(environment).images.vault;
    const difference = compareVersions(version, tag);
    if (difference === 0) return ok(version);
    return warning(
      `runs ${version}, but the program has ${tag}`,
      difference < 0
        ? `deploy the stack ${name}-vault-server; ${restoreRelease}; then run: npx strongroom roll ${name}`
        : `set versions.images.vault to '${version}'; an older Vault may not be able to read its data`,
    );
  },
};

export const raft: Check = {
  id: 'raft',
  why: 'If too few voters remain, Vault stops.',
  persona: 'operator',
  run: async (context) => {
    const { nodes } = context.environment.vault;
    const { vault } = await connectToVault(context);
    const { leader, servers, failureTolerance } = await readAutopilot(vault);
    const voters = servers.filter(({ voter }) => voter).length;
    const unhealthy = servers.flatMap(({ healthy, name }) => (healthy ? [] : name)).join(', ');
    const found =
      `${leader ? `${leader} is the leader` : 'no leader'}, ${counted(voters, 'voter')}, ${failureTolerance || 'none'} can fail` +
      (unhealthy ? `, unhealthy: ${unhealthy}` : '');
    const fix = `see the log of ${unhealthy || 'the missing node'}; there should be ${nodes} voters`;
    if (!leader || failureTolerance < 1) return failure(found, fix);
    const complete = voters >= nodes && failureTolerance >= Math.floor((nodes - 1) / 2) && !unhealthy;
    return complete ? ok(found) : warning(found, fix);
  },
};
