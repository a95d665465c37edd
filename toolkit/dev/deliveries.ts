import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Source } from '../../constructs/delivery/delivered';
import type { Delivery } from '../../constructs/delivery/delivery';
import { apiPath } from '../../constructs/delivery/vault-agent';
import { encodedPath, type VaultClient, VaultRefusal } from '../clients/vault';
import type { Variables } from '../identity';
import type { Io } from '../io';
import { printable } from '../text';
import type { Sandbox } from './sandbox';

type Values = Readonly<Record<string, string>>;

export interface Delivered {
  /** Paths below the folder in `STRONGROOM_SECRETS`. */
  readonly files: readonly string[];
  readonly variables: Variables;
}

/** Writes the files that a pod has below `/run/secrets`. Reports a delivery that Vault refuses, such as one whose database is left out. */
export async function deliver(
  io: Io,
  sandbox: Sandbox,
  token: string,
  deliveries: readonly Delivery[],
): Promise<Delivered> {
  const folder = join(sandbox.folder, 'secrets');
  const files = new Map<string, string>();
  const variables: Record<string, string | undefined> = {};
  const ofAgent: Record<string, Values> = {};
  for (const { secret, source, fields, env, by } of deliveries) {
    // A store and cert-manager have logins of their own.
    const vault = typeof by !== 'string' || by === 'cert-manager' ? sandbox.vault.root : sandbox.client(token);
    const values = await read(vault, source, fields).catch((error) => {
      if (!(error instanceof VaultRefusal)) throw error;
      io.info(`'${secret}' is not delivered: ${printable(error.message)}`);
      return undefined;
    });
    // Without a value, the caller's own variable of that name is removed.
    for (const [name, field] of Object.entries(env)) variables[name] = values?.[field];
    if (!values) continue;
    mkdirSync(join(folder, secret), { recursive: true });
    for (const [field, value] of Object.entries(values)) files.set(`${secret}/${field}`, value);
    if (by === 'agent' && !source.certificate) ofAgent[secret] = values;
  }
  if (Object.keys(ofAgent).length > 0) files.set('secrets.json', JSON.stringify(ofAgent));
  for (const [file, value] of files) writeFileSync(join(folder, file), value, { mode: 0o600 });
  return {
    files: [...files.keys()],
    variables: { ...variables, ...(files.size > 0 && { STRONGROOM_SECRETS: folder }) },
  };
}

async function read(vault: VaultClient, source: Source, fields: readonly string[]): Promise<Values> {
  const path = encodedPath(apiPath(source));
  if (source.certificate) {
    const { names } = source.certificate;
    const { data } = await vault.expect('POST', path, {
      body: { common_name: names[0], alt_names: names.join() },
      seconds: 60,
    });
    return { 'tls.crt': [data.certificate, ...data.ca_chain, ''].join('\n'), 'tls.key': data.private_key };
  }
  const { data } = await vault.expect('GET', path, { seconds: 60 });
  return Object.fromEntries(fields.map((field) => [field, String((source.kind === 'kv' ? data.data : data)[field])]));
}
