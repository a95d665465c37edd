import { failure, ok, warning } from '../../../../checks/compliance/finding';
import { compareVersions } from '../../../../config/compare-versions';
import type { Environment } from '../../../../config/environment';
import { hasCluster } from '../../../../config/parts';
import { identityOf, named } from '../../../../constructs/terraform/identity';
import { typesAt } from '../../../../constructs/vault/internal/kinds/lookup';
import type { SynthesizedStack } from '../../../../synth/synthesized-stack';
import { blocks } from '../../../../synth/terraform-json';
import { findCluster } from '../../../clients/kubectl';
import { connectToVault, vaultClient } from '../../../clients/vault-connection';
import type { Target } from '../../../context';
import type { Check } from '../../../operate/doctor/check';
import { vault as unsealed } from '../../../operate/doctor/checks/vault';
import { storedState } from '../../../terraform/state-store';
import { counted } from '../../../text';

/** The oldest version of Vault that Strongroom is tested with. */
const OLDEST = '1.21.0';

const concerns = ({ existing }: Environment) => existing.vault !== undefined;
const persona = 'an administrator of that Vault';

const version: Check = {
  id: 'existing-vault',
  why: 'An older Vault ignores arguments that it does not have, and only Vault Enterprise has namespaces.',
  concerns,
  run: async (context) => {
    const { environment } = context;
    const { version, enterprise } = await vaultClient(context).vault.health();
    if (environment.existing.vault?.namespace && enterprise === false) {
      return failure(`${version} is the community edition, which has no namespaces`, 'remove existing.vault.namespace');
    }
    if (compareVersions(version, OLDEST) >= 0) return ok(version);
    return warning(`${version} is older than ${OLDEST}, and not tested`, 'ask its owner for an upgrade');
  },
};

/** Objects whose names all users of a Vault share: the types of their resources, and where Vault lists them. */
const shared = [
  { kind: 'mount', types: typesAt('engine'), path: 'sys/mounts' },
  { kind: 'auth method', types: typesAt('auth method'), path: 'sys/auth' },
  { kind: 'policy', types: ['vault_policy'], path: 'sys/policies/acl?list=true' },
  { kind: 'group', types: ['vault_identity_group'], path: 'identity/group/name?list=true' },
];

const names: Check = {
  id: 'vault-names',
  why: 'An apply cannot create what exists under the same name.',
  concerns,
  persona,
  run: async (context) => {
    const { stacks } = context;
    const { vault } = await connectToVault(context);
    const inside = stacks.filter((stack) => stack.uses('vault'));
    const created = (await Promise.all(inside.map((stack) => toCreate(context, stack)))).flat();
    const taken: string[] = [];
    for (const { kind, types, path } of shared) {
      const { data = {} } = await vault
        .expect('GET', path)
        .catch((error) => (error.status === 404 ? {} : Promise.reject(error)));
      const listed: readonly string[] = path.endsWith('list=true') ? (data.keys ?? []) : Object.keys(data);
      const existing = new Set(listed.map((name) => name.replace(/\/$/, '').toLowerCase()));
      for (const { type, config } of created) {
        const name = types.includes(type) && identityOf(named(type, config))?.names[0];
        if (name && existing.has(name.toLowerCase())) taken.push(`${kind} ${name}`);
      }
    }
    if (taken.length === 0) return ok(`no conflict with ${counted(created.length, 'new object')}`);
    return failure(
      `Vault has these already: ${taken.join(', ')}`,
      'for a tenant, use other names, or adopt them with npx strongroom import\n' +
        'for a persona, remove its login from logins; for ci-plan and ci-apply, ask the owner to rename the policy',
    );
  },
};

/** Resources of a stack that neither its state nor an import has. */
async function toCreate(target: Target, stack: SynthesizedStack) {
  const { state } = await storedState(target, stack.name);
  const known = new Set([
    ...(state?.resources ?? []).map(({ type, name }) => `${type}.${name}`),
    ...blocks(stack.json['import']).map(({ to }) => String(to)),
  ]);
  return stack
    .allResources()
    .filter(
      ({ type, address }) =>
        type.startsWith('vault_') && ![address, ...stack.moves.history(address)].some((one) => known.has(one)),
    );
}

const kubernetes: Check = {
  id: 'vault-kubernetes',
  why: "Workloads log in at an auth method that Vault's owner has configured for their cluster.",
  concerns,
  persona,
  run: async (context) => {
    const { environment, stacks } = context;
    const mount = environment.existing.vault!.kubernetesAuth;
    const roles = stacks.flatMap((stack) => stack.resources('vault_kubernetes_auth_backend_role'));
    if (!roles.some(({ config }) => config['backend'] === mount)) return ok('no workload logs in');
    const { vault } = await connectToVault(context);
    const fix =
      'set existing.vault.kubernetesAuth to the path of the Kubernetes auth method for this cluster, or ask the owner of Vault for one';
    const { data: methods } = await vault.expect('GET', 'sys/auth');
    if (methods[`${mount}/`]?.type !== 'kubernetes')
      return failure(`auth/${mount} is not a Kubernetes auth method`, fix);
    const config = await vault
      .expect('GET', `auth/${mount}/config`)
      .catch((error) => (error.status === 404 ? undefined : Promise.reject(error)));
    const host: string | undefined = config?.data.kubernetes_host;
    if (!host) return failure(`auth/${mount} is not configured`, fix);
    const endpoint = hasCluster(environment) ? (await findCluster(context))?.endpoint : undefined;
    // A Vault inside the cluster has another address for it.
    const isOther =
      endpoint && /\.eks\.amazonaws\.com/.test(host) && !host.toLowerCase().startsWith(endpoint.toLowerCase());
    return isOther
      ? failure(`auth/${mount} is for ${host}, but the cluster is at ${endpoint}`, fix)
      : ok(`auth/${mount} asks ${host}`);
  },
};

export const existingVault: readonly Check[] = [{ ...unsealed, concerns }, version, names, kubernetes];
