import { Acl } from '../../../constructs/vault/acl/acl';
import { parse } from '../../../constructs/vault/acl/parse';
import { References } from '../../../synth/references';
import type { Guardrail } from '../guardrail';

/** Requests for leases of another tenant. The lease is in the path, or in the body of the request. */
const foreign = [
  ...['revoke', 'revoke-force', 'revoke-prefix'].flatMap((verb) =>
    ['sys', 'sys/leases'].map(
      (parent) => ({ path: `${parent}/${verb}/another-tenant/creds/app`, op: 'update' }) as const,
    ),
  ),
  ...['sys/revoke', 'sys/leases/revoke'].map((path) => ({ path, op: 'update' }) as const),
  { path: 'sys/leases/lookup/another-tenant/creds/app/', op: 'list' } as const,
];

/** A path below `sys/`, or one that can match it. */
const systemPath = /path "(sys\/|[^"/]*[+*])/;

export const tenantLeases: Guardrail = {
  id: 'SR-VAULT-09',
  title: 'Policies of tenants cannot revoke or list the leases of others',
  why: 'Revoking a lease deletes a database user or logs out a client. One tenant could stop the applications of all others.',
  check: (stack) => {
    if (!stack.part.startsWith('tenant-')) return [];
    const references = new References(stack);
    // Parsing is slow, and few policies have such a path.
    const policies = stack.resources('vault_policy').filter(({ config }) => systemPath.test(String(config['policy'])));
    return policies.flatMap((at) => {
      const name = references.text(at.config['name']);
      const acl = new Acl([{ name, rules: parse(references.withoutAccessors(String(at.config['policy']))).rules }]);
      const allowed = foreign.find((request) => acl.decide(request).allowed);
      return allowed ? [{ at, fix: `Limit the rule that allows ${allowed.path} to the mounts of this tenant.` }] : [];
    });
  },
};
