// Follows the steps of a refusal by their text, so that a wrong command or a missing permission fails the test.
import type { VaultServer } from './lab/vault-server';
import type { Refused } from './program';

/** Whether the steps lead to the refused program. The others lead to one with a second construct, which other rows add and remove. */
export function leadsThere({ steps }: Refused): boolean {
  return !/^(Restore|Keep|Remove the|Increase) /.test(steps[0]!);
}

/** Whether the steps end with an apply as break-glass. */
export function needsBreakGlass({ steps }: Refused): boolean {
  return steps.some(isApply);
}

const isApply = (step: string) => step.includes('apply the stack as break-glass');

/** Runs the `vault` commands before or after the apply, as break-glass. It sends their requests, because the program takes long to start. */
export async function follow({ steps }: Refused, vault: VaultServer, when: 'before' | 'after'): Promise<void> {
  const apply = steps.some(isApply) ? steps.findIndex(isApply) : steps.length;
  const now = when === 'before' ? steps.slice(0, apply) : steps.slice(apply + 1);
  const run = (method: 'PUT' | 'DELETE', path: string, body?: object) => vault.call(method, path, body, 'break-glass');
  for (const command of now.flatMap((step) => /: vault (.+)$/.exec(step)?.[1] ?? [])) {
    const words = command.replaceAll('""', '').split(' ');
    const [verb, second = '', ...rest] = words;
    const last = words.at(-1)!;
    if (second === 'disable') await run('DELETE', `sys/${verb === 'secrets' ? 'mounts' : verb}/${last}`);
    else if (verb === 'delete') await run('DELETE', second);
    else if (verb === 'write') await run('PUT', second, Object.fromEntries(rest.map((pair) => pair.split('='))));
    else if (verb === 'lease')
      for (const prefix of await rolesIn(last)) await run('PUT', `sys/leases/revoke-prefix/${prefix}`, { sync: true });
    else throw new Error(`The test cannot run: vault ${command}`);
  }

  /** Revokes more than the steps ask for: the leases of all roles of the mount. */
  async function rolesIn(prefix: string): Promise<readonly string[]> {
    const roles = await vault.call('LIST', prefix.replace('creds/<role>', 'roles'), undefined, 'break-glass');
    return (roles?.['keys'] ?? []).map((role: string) => prefix.replace('<role>', role));
  }
}
