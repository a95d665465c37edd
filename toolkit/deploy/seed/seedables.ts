import { createdMount } from '../../../checks/owners/mounts';
import { UserError } from '../../../constructs/user-error';
import type { KvFields } from '../../../constructs/vault/engines/kv-field';
import { vaultResources } from '../../../constructs/vault/internal/kinds/lookup';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { type VaultClient, VaultRefusal } from '../../clients/vault';
import { reasons } from '../../operate/secrets/secret-status';
import {
  type DeclaredSecret,
  declaredSecrets,
  type Outcome,
  readStatus,
  type SecretStatus,
  type Values,
  writeVersion,
} from '../../operate/secrets/secrets';

/** A secret or a configuration that can get its first values from `seed`. */
export interface Seedable {
  readonly path: string;
  /** Stack that creates it. */
  readonly stack: string;
  /** What the token needs, for example `the persona 'auditor'`. */
  readonly needs: string;
  /** What to write, or why there is nothing to write. */
  missing(vault: VaultClient): Promise<Missing | Omit<Outcome, 'path'>>;
  /** Writes the first values. @returns false if someone else has written values in the meantime. */
  write(vault: VaultClient, values: Values): Promise<boolean>;
  /** Undefined if it has no values yet. */
  stored(vault: VaultClient): Promise<Stored | undefined>;
}

/** Fields without a value. */
export interface Missing {
  readonly fields: KvFields;
  /** What stays as it is. @default - there are no values yet */
  readonly beside?: Stored;
  /** What else the user must know. */
  readonly reason?: string;
}

/** A secret or a configuration that has values. */
export interface Stored {
  readonly fields: KvFields;
  /** Whether the fields can only be replaced together. */
  readonly together: boolean;
  /** Whether its values are deleted, so that all fields must be written. @default false */
  readonly isGone?: boolean;
  /** Whole days since it was written. @default - unknown */
  readonly ageDays?: number | undefined;
  /** @returns false if someone else has written values in the meantime. */
  replace(values: Values): Promise<boolean>;
}

export function seedablesOf(stacks: readonly SynthesizedStack[]): readonly Seedable[] {
  return [...declaredSecrets(stacks).map(seedableSecret), ...seedableRoots(stacks)];
}

const textNotCompared =
  'seed reads no values, so it does not notice a changed text(). Write one with --replace <field>';

export function seedableSecret(secret: DeclaredSecret): Seedable {
  const storedIn = (vault: VaultClient, { state, version, fields, ageDays }: SecretStatus): Stored => {
    const isGone = state === 'deleted' || state === 'destroyed';
    const replace = (values: Values) =>
      writeVersion(vault, secret, version, values, isGone ? 'POST' : 'PATCH').catch((error) => {
        if (isGone || !(error instanceof VaultRefusal && error.status === 404)) throw error;
        const undelete = `vault kv undelete -mount=${secret.mount} -versions=${version} ${secret.name}`;
        throw new UserError(`version ${version} of ${secret.path} was just deleted. Restore it first: ${undelete}`);
      });
    return { fields, together: isGone, isGone, ageDays, replace };
  };
  return {
    ...{ path: secret.path, stack: secret.stack, needs: `the access that grantSeed gives on '${secret.mount}'` },
    missing: async (vault) => {
      const status = await readStatus(vault, secret);
      const { state, fields, missing, reason } = status;
      if (state === 'no value') return { fields, ...reasons(reason) };
      if (state === 'deleted' || state === 'destroyed') return { state, ...reasons(reason) };
      const hasText = Object.values(fields).some((source) => source.startsWith('text:'));
      if (!missing) return { state: 'existed', ...reasons(reason, hasText && textNotCompared) };
      if (state === 'overdue') {
        const instead = `Adding fields would hide that it is overdue. Run rotate, or seed --secret ${secret.path} --replace`;
        return { state: 'incomplete', missing, ...reasons(reason, instead) };
      }
      const lacking = Object.fromEntries(missing.map((field) => [field, fields[field]!]));
      return { fields: lacking, beside: storedIn(vault, status) };
    },
    write: (vault, values) => writeVersion(vault, secret, 0, values),
    stored: async (vault) => {
      const status = await readStatus(vault, secret);
      return status.version === 0 ? undefined : storedIn(vault, status);
    },
  };
}

/** Configurations with credentials that Terraform would store in its state: the OIDC client, and the Azure application of Vault. */
export function seedableRoots(stacks: readonly SynthesizedStack[]): readonly Seedable[] {
  return stacks.flatMap((stack) =>
    stack.allResources().flatMap((resource) => {
      const client = vaultResources.get(resource.type)?.seeded?.(resource.config);
      const mount = client && createdMount(stack, resource);
      return mount ? seedableRoot(mount, stack.name, client.prefix, client.rotate && `${mount}/${client.rotate}`) : [];
    }),
  );
}

/**
 * @param client Prefix of the fields with the ID and the secret.
 * @param rotate Endpoint that replaces the secret by one that only Vault has. @default - there is none
 * @see https://developer.hashicorp.com/vault/api-docs/auth/jwt#configure
 * @see https://developer.hashicorp.com/vault/api-docs/secret/azure#configure-access
 */
function seedableRoot(mount: string, stack: string, client: string, rotate?: string): Seedable {
  const [path, id] = [`${mount}/config`, `${client}_id`];
  const read = async (vault: VaultClient): Promise<Values> => (await vault.expect('GET', path)).data;
  const fields: KvFields = { [id]: 'asked', [`${client}_secret`]: 'asked' };
  const write = async (vault: VaultClient, values: Values, replace = false) => {
    // These endpoints have no check-and-set.
    const present = await read(vault);
    if (present[id] && !replace) return false;
    // Vault replaces the whole configuration of an OIDC auth method.
    await vault.expect('POST', path, { body: { ...(!rotate && present), ...values } });
    if (!rotate) return true;
    await vault.expect('POST', rotate, { seconds: 60 }).catch(({ message }: Error) => {
      throw new UserError(`the secret was written, but not rotated: ${message}. Run: vault write -f ${rotate}`);
    });
    return true;
  };
  return {
    ...{ path, stack, write },
    needs: rotate ? `read and update on ${path}, and update on ${rotate}` : "the persona 'break-glass'",
    missing: async (vault) => ((await read(vault))[id] ? { state: 'existed' } : { fields }),
    stored: async (vault) =>
      (await read(vault))[id] ? { fields, together: true, replace: (values) => write(vault, values, true) } : undefined,
  };
}
