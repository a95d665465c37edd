import { UserError } from '../../../constructs/user-error';
import { KvEngine } from '../../../constructs/vault/engines/kv-engine';
import { asked, type KvField, parseFields } from '../../../constructs/vault/engines/kv-field';
import { literalOf } from '../source-text';
import { type Adoption, isEmpty } from './adoption';
import { Code, Constant, durationOf, evaluated } from './code';
import { type DeclaredMount, declareEngine } from './mounts';
import type { LiveEngine, LiveSecret } from './read-engine';

/** Declares a KV engine of version 2 with its secrets. */
export function declareKv(adoption: Adoption, live: LiveEngine): void {
  const mount = declareEngine(adoption, live, KvEngine, () => {
    if (!live.config) throw new UserError('Its configuration cannot be read.');
    const { max_versions: versions, cas_required: casRequired, delete_version_after: after } = live.config;
    const seconds = secondsOf(after);
    return {
      ...(versions !== 10 && { maxVersions: versions || 'unset' }),
      ...(casRequired === true && { casRequired }),
      ...(seconds !== 0 && { deleteVersionAfter: durationOf(seconds) }),
    };
  });
  if (!mount) return;
  adoption.adopted.set(`${live.path}/config`, 'configuration');
  adoption.grantable.set(live.path, mount.constant);
  for (const secret of live.secrets ?? []) declareSecret(adoption, mount, secret);
}

/** Reads a duration as Go prints it, such as `720h0m0s`. */
function secondsOf(text: unknown): number {
  const match = /^(?:(\d+)h)?(?:(\d+)m)?(\d+)s$/.exec(String(text ?? '0s'));
  if (!match) throw new UserError(`No prop has its delete_version_after of ${text}.`);
  return match.slice(1).reduce((sum, part = '0') => sum * 60 + Number(part), 0);
}

function declareSecret(adoption: Adoption, mount: DeclaredMount<KvEngine>, { name, data, fields }: LiveSecret): void {
  const { engine } = mount;
  adoption.attempt('secret', `${engine.path}/metadata/${name}`, [fields, data['custom_metadata']], () => {
    const labels = (data['custom_metadata'] ?? {}) as Readonly<Record<string, string>>;
    const { fields: declared, class: secretClass, rotation_days: days, stage, ...customMetadata } = labels;
    if (!fields && !declared)
      throw new UserError('The fields of its latest version are unknown: it is deleted, or cannot be read.');
    if (secretClass && !days) throw new UserError('Its label class would start a rotation period.');
    if (days && !/^[1-9]\d*$/.test(days)) throw new UserError('Its label rotation_days is not a number of days.');
    const sources = declared ? Object.entries(parseFields(declared)) : fields!.map((field) => [field, asked] as const);
    const versions = data['max_versions'];
    const props = {
      fields: Object.fromEntries(sources.map(([field, source]) => [field, sourceOf(source)])),
      ...(secretClass && { class: secretClass }),
      ...(days && { rotation: durationOf(Number(days) * 86_400) }),
      ...(stage && { stage }),
      ...(versions !== engine.maxVersions && { maxVersions: versions || 'unset' }),
      ...(!isEmpty(customMetadata) && { customMetadata }),
    };
    engine.secret(name, evaluated(props));
    // Terraform does not write these, so they stay.
    const kept = ['cas_required', 'delete_version_after'].filter((one) => data[one] && data[one] !== '0s');
    const comments = kept.length > 0 ? [`Set in Vault: ${kept.map((one) => `${one} = ${data[one]}`).join(', ')}`] : [];
    const constant = new Constant(name, 'secret');
    mount.statements.push({ comments, constant, callee: mount.constant.dot('secret'), args: [name, props] });
    adoption.grantable.set(`${engine.path}/data/${name}`, constant);
  });
}

function sourceOf(source: KvField): Code {
  const [, kind, value] = /^(random|text):(.*)$/.exec(source) ?? [];
  if (!kind) return new Code((names) => names.imported(source === asked ? 'asked' : 'writtenAt'), source);
  return new Code((names) => `${names.imported(kind)}(${kind === 'text' ? literalOf(value) : value})`, source);
}
