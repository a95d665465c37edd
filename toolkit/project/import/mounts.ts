import { Mount } from '@cdktf/provider-vault/lib/mount';
import type { LiveMount } from '../../../checks/access/live/contents';
import { escaped } from '../../../constructs/terraform/templates';
import { UserError } from '../../../constructs/user-error';
import { checkArgument } from '../../../constructs/vault/arguments';
import { TransitEngine } from '../../../constructs/vault/engines/transit-engine';
import { mountPath } from '../../../constructs/vault/formats';
import { type MountProps, mountArguments } from '../../../constructs/vault/mount-settings';
import { type Adoption, isEmpty } from './adoption';
import { Constant, created, durationOf, evaluated, type Statement, self } from './code';
import type { LiveEngine, NamedData } from './read-engine';

/** Returns the props that keep the description and the tuning of a mount, and a comment that names the tuning. */
export function settingsOf({ description, tuning, local, sealWrap }: LiveMount): {
  props: MountProps;
  comments: string[];
} {
  const tuned = Object.entries<unknown>({ ...tuning, local, seal_wrap: sealWrap })
    .filter(([, value]) => !isEmpty(value) && value !== 'default-service')
    .map(([name, value]) => `${name} = ${JSON.stringify(value)}`);
  return {
    props: { ...(description.trim() && { description }), ...(tuned.length > 0 && { keepTuning: true }) },
    comments: tuned.length > 0 ? [`Tuned in Vault: ${tuned.join(', ')}`] : [],
  };
}

/** A mount that the tenant declares. */
export interface DeclaredMount<Engine = unknown> {
  readonly constant: Constant;
  /** The construct, for trials. */
  readonly engine: Engine;
  readonly statements: Statement[];
}

/** Declares an engine with a construct. @param more Returns the props of its own kind. */
export function declareEngine<Props, Engine>(
  adoption: Adoption,
  live: LiveEngine,
  type: new (scope: ReturnType<Adoption['scope']>, id: string, props: Props) => Engine,
  more: () => object = () => ({}),
): DeclaredMount<Engine> | undefined {
  return adoption.attempt('mount', `sys/mounts/${live.path}`, live.description, () => {
    checkRest(live);
    const { props: settings, comments } = settingsOf(live);
    const props = { path: live.path, ...settings, ...more() };
    const engine = new type(adoption.scope(), 'engine', evaluated(props));
    const constant = new Constant(live.path, live.type);
    const statements = [{ comments, constant, callee: created(type.name), args: [self, idOf(adoption, live), props] }];
    adoption.sections.engines.push(statements);
    return { constant, engine, statements };
  });
}

/** Declares an engine with the resource of the provider, because its construct would also create an authority or a connection. */
export function declareMount(adoption: Adoption, live: LiveEngine): DeclaredMount | undefined {
  const { path, type, description, tuning } = live;
  return adoption.attempt('mount', `sys/mounts/${path}`, description, () => {
    checkRest(live);
    checkArgument(adoption.scope(), 'path', mountPath, path);
    const { default_lease_ttl: ttl, max_lease_ttl: maxTtl, ...rest } = tuning;
    const { props: settings, comments } = settingsOf({ ...live, tuning: rest, description: escaped(description) });
    const props = {
      ...{ path, type },
      ...(Boolean(ttl) && { defaultLeaseTtlSeconds: ttl }),
      ...(Boolean(maxTtl) && { maxLeaseTtlSeconds: maxTtl }),
      ...mountArguments('engine', settings),
    };
    const constant = new Constant(path, type);
    const callee = created(Mount.name, '@cdktf/provider-vault/lib/mount');
    const statements = [{ comments, constant, callee, args: [self, idOf(adoption, live), props] }];
    adoption.sections.engines.push(statements);
    return { constant, engine: undefined, statements };
  });
}

function idOf(adoption: Adoption, { path, type }: LiveMount): string {
  return adoption.idOf(path.endsWith(type) ? path : `${path}-${type}`);
}

function checkRest({ type, options }: LiveMount): void {
  const [option] = Object.keys(options).filter((name) => type !== 'kv' || name !== 'version');
  if (option) throw new UserError(`No prop has its option ${option}.`);
}

/** Declares a transit engine with its keys. */
export function declareTransit(adoption: Adoption, live: LiveEngine): void {
  const mount = declareEngine(adoption, live, TransitEngine);
  if (mount) for (const key of live.items ?? []) declareKey(adoption, mount, key);
}

/** Settings of a key that `TransitKey` would change. */
const fixed = [
  'allow_plaintext_backup',
  'convergent_encryption',
  'deletion_allowed',
  'derived',
  'exportable',
  'min_encryption_version',
];

function declareKey(adoption: Adoption, mount: DeclaredMount<TransitEngine>, { name, data }: NamedData): void {
  const path = `${mount.engine.path}/keys/${name}`;
  adoption.attempt('key', path, name, () => {
    const setting = fixed.find((one) => !isEmpty(data[one]));
    if (setting) throw new UserError(`No prop has its setting ${setting}.`);
    const { type, auto_rotate_period: period, min_decryption_version: oldest } = data;
    const props = {
      type,
      rotation: period ? durationOf(Number(period)) : 'manual',
      ...(Number(oldest) > 1 && { minDecryptionVersion: oldest }),
    };
    const constant = new Constant(name, 'key', mount.engine.key(name, evaluated(props)));
    mount.statements.push({ constant, callee: mount.constant.dot('key'), args: [name, props] });
    adoption.grantable.set(path, constant);
  });
}
