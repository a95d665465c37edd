import { texts } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const databaseConnections: Guardrail = {
  id: 'SR-VAULT-06',
  title: 'Database connections name the roles that can use them, and Vault verifies each connection',
  why: 'With a wildcard, everyone who can write a role of the mount can create users in the database. An unverified connection fails only when a client needs it.',
  check: (stack) =>
    stack
      .resources('vault_database_secret_backend_connection')
      .filter(
        ({ config }) =>
          texts(config['allowed_roles']).some((role) => role.includes('*')) ||
          String(config['verify_connection']) === 'false',
      )
      .map((at) => ({ at, fix: 'Name each role in allowed_roles, and do not disable verify_connection.' })),
};
