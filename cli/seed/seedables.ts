import { UserError } from '../../constructs/user-error';
import type { KvFields } from '../../constructs/vault/engines/kv-field';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { type VaultClient, VaultRefusal } from '../clients/vault';
import { type DeclaredSecret, declaredSecrets, readStatus, type Values, writeVersion } from '../secrets';

/** A secret or a configuration that can get its first values from `seed`. */
export interface Seedable {
  readonly path: string;
  /** Stack that creates it. */
  readonly stack: string;
  /** What the token needs, for example `the persona 'auditor'`. */
  readonly needs: string;
  /** Fields to write, or undefined if it has values already. */
  missing(vault: VaultClient): Promise<KvFields | undefined>;
  /** Writes the first values. @returns false if someone else has written values in the meantime. */
  write(vault: VaultClient, values: Values): Promise<boolean>;
  /** Undefined if it has no values yet. */
  stored(vault: VaultClient): Promise<Stored | undefined>;
}

/** A secret or a configuration that has values. */
export interface Stored {
  readonly fields: KvFields;
  /** Whether the fields can only be replaced together. */
  readonly together: boolean;
  /** @returns false if someone else has written values in the meantime. */
  replace(values: Values): Promise<boolean>;
}

export function seedablesOf(stacks: readonly SynthesizedStack[]): readonly Seedable[] {
  return [...declaredSecrets(stacks).map(seedableSecret), ...seedableRoots(stacks)];
}

export function seedableSecret(secret: DeclaredSecret): Seedable {
  return {
    ...{ path: secret.path, stack: secret.stack, needs: `the access that grantSeed gives on '${secret.mount}'` },
    missing: async (vault) => {
      const { version, fields } = await readStatus(vault, secret);
      return version === 0 ? fields : undefined;
    },
    write: (vault, values) => writeVersion(vault, secret, 0, values),
    stored: async (vault) => {
      const { version, fields } = await readStatus(vault, secret);
      const replace = (values: Values) =>
        writeVersion(vault, secret, version, values, 'PATCH').catch((error) => {
          if (!(error instanceof VaultRefusal && error.status === 404)) throw error;
          const undelete = `vault kv undelete -mount=${secret.mount} -versions=${version} ${secret.name}`;
          throw new UserError(`version ${version} of ${secret.path} is deleted. Restore it first: ${undelete}`);
        });
      return version === 0 ? undefined : { fields, together: false, replace };
    },
  };
}

/** Configurations with credentials that Terraform would store in its state: the OIDC client, and the Azure application of Vault. */
export function seedableRoots(stacks: readonly SynthesizedStack[]): readonly Seedable[] {
  return stacks.flatMap((stack) => {
    const oidc = stack.resources('vault_jwt_auth_backend').filter(({ config }) => config['type'] === 'oidc');
    const azure = stack.resources('vault_azure_secret_backend');
    return [
      ...oidc.map(({ config }) => seedableRoot(`auth/${config['path']}`, stack.name, 'oidc_client')),
      ...azure.map(({ config }) =>
        seedableRoot(String(config['path']), stack.name, 'client', `${config['path']}/rotate-root`),
      ),
    ];
  });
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
    missing: async (vault) => ((await read(vault))[id] ? undefined : fields),
    stored: async (vault) =>
      (await read(vault))[id] ? { fields, together: true, replace: (values) => write(vault, values, true) } : undefined,
  };
}
