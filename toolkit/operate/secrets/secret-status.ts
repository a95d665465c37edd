import { z } from 'zod';
import { compareFields, type Latest, latestOf, subkeysPath } from '../../../checks/compliance/secret-state';
import { UserError } from '../../../constructs/user-error';
import { type KvFields, parseFields } from '../../../constructs/vault/engines/kv-field';
import { type VaultClient, VaultRefusal } from '../../clients/vault';
import { printable } from '../../text';

/** A KV secret that a stack declares. */
export interface DeclaredSecret {
  /** `<mount>/<name>`. */
  readonly path: string;
  readonly mount: string;
  readonly name: string;
  /** Name of the stack that writes the metadata. */
  readonly stack: string;
  /** Labels that the stack writes. @default - they are not compared with those in Vault */
  readonly labels?: Readonly<Record<string, string>>;
}

export type Freshness = 'fresh' | 'due soon' | 'overdue' | 'no value';

/** Readers get no values, or not all declared fields. */
type Damage = 'deleted' | 'destroyed' | 'incomplete';

/** Metadata of a secret in Vault. It contains no values. */
export interface SecretStatus {
  readonly state: Freshness | Damage;
  readonly fields: KvFields;
  readonly class?: string;
  /** Current version. 0 if the secret has no value yet. */
  readonly version: number;
  /** Time at which the current version was written. */
  readonly writtenAt?: Date;
  /** Whole days since then. */
  readonly ageDays?: number;
  /** Age at which the secret is overdue. @default - never */
  readonly limitDays?: number;
  /** Declared fields that the current version lacks. @default - none is known */
  readonly missing?: readonly string[];
  /** Fields of the current version that are not declared. @default - none is known */
  readonly undeclared?: readonly string[];
  /** What the state does not tell, and what to do. */
  readonly reason?: string;
}

const version = z.object({ created_time: z.string(), deletion_time: z.string(), destroyed: z.boolean() });
const metadata = z.object({
  current_version: z.number(),
  updated_time: z.string(),
  versions: z.record(z.string(), version).optional(),
  custom_metadata: z.object({
    fields: z.string(),
    class: z.string().optional(),
    rotation_days: z.coerce.number().int().positive().optional(),
  }),
});

/** Reads the metadata and the names of the fields. @throws UserError if the metadata does not come from a stack. */
export async function readStatus(vault: VaultClient, secret: DeclaredSecret, now = new Date()): Promise<SecretStatus> {
  const { mount, name, path, stack, labels: declared } = secret;
  const answer = await vault.expect('GET', `${mount}/metadata/${name}`).catch(async (error) => {
    // No policy has rules for a mount that is not applied yet.
    const isRefused = error instanceof VaultRefusal && error.status === 403;
    throw isRefused && (await lacksMount(vault, mount)) ? new VaultRefusal(404, `Vault has no mount ${mount}`) : error;
  });
  const { data, error } = metadata.safeParse(answer.data);
  if (!data)
    throw new UserError(`${path}: its metadata has no valid ${error.issues[0]?.path.join('.')}. Apply ${stack} again.`);
  const { class: secretClass, rotation_days: limitDays } = data.custom_metadata;
  const fields = parseFields(data.custom_metadata.fields);
  const latest = latestOf(data, now);
  const found = latest ? await statusOf(vault, secret, latest, fields, limitDays) : ({ state: 'no value' } as const);
  const differs = (label: string) => declared && declared[label] !== answer.data.custom_metadata[label];
  const isApplied = !['fields', 'class', 'rotation_days'].some(differs);
  return {
    ...{ fields, version: data.current_version, ...found },
    ...(latest && { writtenAt: latest.writtenAt, ageDays: Math.floor(latest.age) }),
    ...(secretClass && { class: secretClass }),
    ...(limitDays && { limitDays }),
    ...reasons(
      'reason' in found && found.reason,
      !isApplied && `${path} has another declaration in Vault than in the program. Apply ${stack}`,
    ),
  };
}

/** @returns false if the token cannot list the mounts. */
async function lacksMount(vault: VaultClient, mount: string): Promise<boolean> {
  const mounts = (await vault.call('GET', 'sys/mounts')).body?.data ?? {};
  return 'sys/' in mounts && !(`${mount}/` in mounts);
}

async function statusOf(
  vault: VaultClient,
  secret: DeclaredSecret,
  { version, age, gone, deletesAt }: Latest,
  fields: KvFields,
  limitDays: number | undefined,
): Promise<Pick<SecretStatus, 'state' | 'missing' | 'undeclared' | 'reason'>> {
  const { path, mount, name } = secret;
  const undelete = `vault kv undelete -mount=${mount} -versions=${version} ${name}`;
  if (gone) {
    const restore =
      gone === 'deleted' ? `Restore it: ${undelete}` : 'If an earlier version is left, use vault kv rollback';
    const anew = `write all fields again: seed --secret ${path} --replace`;
    return { state: gone, reason: `version ${version} of ${path} is ${gone}. ${restore}. Or ${anew}` };
  }
  const subkeys = await readSubkeys(vault, secret);
  const { missing = [], undeclared = [] } = subkeys ? compareFields(Object.keys(fields), subkeys) : {};
  const byAge = freshness(age, limitDays);
  const isIncomplete = missing.length > 0 && byAge !== 'overdue';
  return {
    state: isIncomplete ? 'incomplete' : deletesAt && byAge === 'fresh' ? 'due soon' : byAge,
    ...(missing.length > 0 && { missing }),
    ...(undeclared.length > 0 && { undeclared }),
    ...reasons(
      !subkeys && `the fields were not checked: the token needs read on ${mount}/subkeys/<path>`,
      missing.length > 0 && `${path} lacks ${missing.join(', ')}${isIncomplete ? '. Run seed' : ''}`,
      undeclared.length > 0 && `${path} has undeclared fields, which rotate drops: ${undeclared.join(', ')}`,
      deletesAt &&
        `Vault deletes ${path} at ${deletesAt.toISOString()}. To keep it, set delete_version_after to 0 on the secret and its mount, then run: ${undelete}`,
    ),
  };
}

/** @returns undefined if Vault does not tell them to this token. Policies of earlier releases lack the permission. */
async function readSubkeys(vault: VaultClient, secret: DeclaredSecret): Promise<object | undefined> {
  try {
    return (await vault.expect('GET', subkeysPath(secret))).data?.subkeys;
  } catch (error) {
    if (error instanceof VaultRefusal && [403, 404].includes(error.status)) return undefined;
    throw error;
  }
}

/** Joins the sentences that apply. */
export function reasons(...sentences: readonly (string | false | undefined)[]): { readonly reason?: string } {
  const reason = printable(sentences.filter(Boolean).join('. '));
  return reason ? { reason } : {};
}

export function freshness(ageDays: number, limitDays = Number.POSITIVE_INFINITY): Freshness {
  if (ageDays >= limitDays) return 'overdue';
  return ageDays >= 0.8 * limitDays ? 'due soon' : 'fresh';
}
