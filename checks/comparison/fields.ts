/** The fields of an object in Vault's API, or the arguments of its resource. */
export type Fields = Readonly<Record<string, unknown>>;

/** Parses a list field of Vault's API, which is an array or a comma-separated string. */
export function listIn(value: unknown): readonly string[] {
  const items = typeof value === 'string' ? value.split(',') : Array.isArray(value) ? value : [];
  return items.map((item) => String(item).trim()).filter(Boolean);
}

/** Parses a list of policy names. They are returned in lower case, because Vault ignores their case. */
export function policyNames(value: unknown): readonly string[] {
  return listIn(value).map((name) => name.toLowerCase());
}

/** Fields in which a role can have its policies, by priority. */
export const policyFields = ['token_policies', 'policies', 'value', 'allowed_policies'];

/** Returns the policies of a role, or of a user, group or team in its place. */
export function policiesOf(fields: Fields): readonly string[] {
  return policyFields.map((field) => policyNames(fields[field])).find((names) => names.length > 0) ?? [];
}
