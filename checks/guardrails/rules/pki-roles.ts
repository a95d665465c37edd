import type { Guardrail } from '../guardrail';

/** Arguments that allow more than named domains, with their defaults. */
const unsafe = {
  allow_any_name: false,
  allow_glob_domains: false,
  allow_wildcard_certificates: true,
  allow_localhost: true,
};

export const pkiRoles: Guardrail = {
  id: 'SR-VAULT-04',
  title: 'PKI roles issue certificates for named domains only',
  why: 'A client can impersonate every name that its role allows. By default, Vault allows localhost and wildcards.',
  check: (stack) =>
    stack.resources('vault_pki_secret_backend_role').flatMap((at) =>
      Object.entries(unsafe)
        .filter(([argument, byDefault]) => String(at.config[argument] ?? byDefault) !== 'false')
        .map(([argument]) => ({ at, fix: `Set ${argument} to false, and name the domains of the role.` })),
    ),
};
