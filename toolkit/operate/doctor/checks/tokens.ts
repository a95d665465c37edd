import { failure, ok, warning } from '../../../../checks/compliance/finding';
import { connectToVault } from '../../../clients/vault-connection';
import { counted } from '../../../text';
import { lookUpAccessor, type Token } from '../../root/root-token';
import type { Check } from '../check';

/** Maximum number of tokens to look up. Each takes a request. */
const MAX_LOOKUPS = 2000;

export const tokens: Check = {
  id: 'tokens',
  why: 'Anyone who finds a token that never expires can use it. A root token has all permissions.',
  persona: 'security',
  run: async (context) => {
    const { vault } = await connectToVault(context);
    const { data } = await vault.expect('GET', 'auth/token/accessors?list=true');
    const accessors: readonly string[] = data.keys;
    const found: Token[] = [];
    for (let start = 0; start < Math.min(accessors.length, MAX_LOOKUPS); start += 8) {
      const lookups = accessors.slice(start, start + 8).map((accessor) => lookUpAccessor(vault, accessor));
      // Tokens that have expired in the meantime are undefined.
      found.push(...(await Promise.all(lookups)).filter((token) => token !== undefined));
    }
    const permanent = found.filter(({ expire_time }) => expire_time === null);
    const roots = permanent.filter(({ policies }) => policies.includes('root'));
    const fix = 'find the owner, then revoke it: vault token revoke -accessor <accessor>';
    if (roots.length > 0) return failure(`${counted(roots.length, 'root token')}: ${names(roots)}`, fix);
    if (permanent.length > 0) {
      return warning(`${counted(permanent.length, 'token')} without expiry: ${names(permanent)}`, fix);
    }
    if (accessors.length <= MAX_LOOKUPS) return ok(`${counted(found.length, 'token')}, all with an expiry`);
    return warning(
      `${accessors.length} tokens; only the first ${MAX_LOOKUPS} were checked, and all of them expire`,
      'find the client that logs in so often, and let it reuse its token',
    );
  },
};

function names(tokens: readonly Token[]): string {
  const shown = tokens.slice(0, 3).map(({ display_name, accessor }) => `${display_name} (accessor ${accessor})`);
  return [...shown, ...(tokens.length > 3 ? [`${tokens.length - 3} more`] : [])].join(', ');
}

/** Vault's default limit is 300,000. @see https://developer.hashicorp.com/vault/docs/concepts/lease-count-quota */
const MANY_LEASES = 200_000;

export const leases: Check = {
  id: 'leases',
  why: 'Credentials that Vault cannot revoke remain valid. Too many leases make a failover slow.',
  persona: 'operator',
  run: async (context) => {
    const { vault } = await connectToVault(context);
    const { data } = await vault.expect('GET', 'sys/leases/count?type=irrevocable');
    const irrevocable = counted(data.lease_count, 'irrevocable lease');
    if (data.lease_count > 0) {
      return failure(
        irrevocable,
        'list them: vault list sys/leases?type=irrevocable; repair the database or cloud account, then revoke them with -force',
      );
    }
    // Only the leader reports this number, and only for some minutes.
    const { body } = await vault.call('GET', 'sys/metrics');
    const gauges: readonly { readonly Name: string; readonly Value: number }[] = body?.Gauges ?? [];
    const count = gauges.find(({ Name }) => Name.endsWith('expire.num_leases'))?.Value;
    if (count === undefined) return ok(irrevocable);
    const found = `${counted(count, 'lease')}, ${irrevocable}`;
    return count > MANY_LEASES
      ? warning(found, 'shorten the TTL of the most requested tokens and credentials')
      : ok(found);
  },
};
