import { vaultResources } from '../../constructs/vault/internal/kinds/lookup';
import type { References } from '../../synth/references';
import type { SynthesizedElement, SynthesizedStack } from '../../synth/synthesized-stack';
import { type Block, blocks, texts } from '../../synth/terraform-json';
import { mountFor } from './mounts';

/** Arguments and fields of requests that name the policies of tokens. */
export const policyArgument = /^((token_|allowed_|unregistered_user_)?policies|allowed_policies_glob)$/;

/** Policies that an auth method gives without a resource for a role. */
export interface MethodLogin {
  /** The auth method, for example `auth/github`, if everyone who logs in there gets the policies. Else a path inside. */
  readonly at: string;
  /** Type of the auth method. */
  readonly method: string;
  /** Arguments that have the policies and the conditions. */
  readonly config: Block;
  /** Whose accounts can log in, for example `organization acme`. */
  readonly accounts: readonly string[];
}

/** Arguments that decide whose accounts an auth method accepts. */
export const accountArguments = ['organization', 'org_name', 'base_url', 'url', 'userdn', 'userfilter', 'host'];

/** Returns the logins that the auth methods of a stack give themselves, and those that generic endpoints write. */
export function methodLoginsOf(stack: SynthesizedStack, references: References): readonly MethodLogin[] {
  const login = (at: string, method: string, config: Block): MethodLogin => {
    const given = accountArguments.filter((name) => config[name]);
    return { at, method, config, accounts: given.map((name) => `${name} ${references.text(config[name])}`) };
  };
  const methods: MethodLogin[] = [];
  const inline: MethodLogin[] = [];
  for (const resource of stack.allResources()) {
    const described = vaultResources.get(resource.type);
    const mount = described?.place === 'auth method' && mountFor(resource, references);
    if (!mount) continue;
    methods.push(login(mount.path, mount.type, resource.config));
    for (const [argument, type] of Object.entries(described.inline ?? {})) {
      const { path: folder, name = '' } = vaultResources.get(type)!;
      for (const block of blocks(resource.config[argument]))
        inline.push(login(`${mount.path}/${folder}/${block[name]}`, mount.type, block));
    }
  }
  // RADIUS and userpass have no resources of their own.
  const written = stack.resources('vault_generic_endpoint').flatMap((endpoint) => {
    const body = endpointBody(endpoint);
    if (!body) return [];
    const path = references.inText(String(endpoint.config['path'])).replace(/^\/+/, '');
    if (!path.startsWith('auth/')) return [];
    const method = methods.find(({ at }) => path.startsWith(`${at}/`))?.method ?? 'unknown';
    return login(path.replace(/\/config$/, ''), method, body);
  });
  return [...methods, ...inline, ...written].filter(({ config }) => policiesIn(config, references).length > 0);
}

/** Returns the policies that arguments name. Vault ignores their case. */
export function policiesIn(config: Block, references: References): readonly string[] {
  return Object.entries(config)
    .filter(([name]) => policyArgument.test(name) && !name.endsWith('_glob'))
    .flatMap(([, value]) => references.texts(value).map((policy) => policy.trim().toLowerCase()));
}

/** Returns the request of a generic endpoint, if it is JSON and names policies. A list with commas becomes an array. */
export function endpointBody({ type, config }: SynthesizedElement): Block | undefined {
  const json = String(config['data_json']);
  if (type !== 'vault_generic_endpoint' || !json.includes('policies')) return undefined;
  const list = (value: unknown) => texts(value).flatMap((text) => text.split(',').filter(Boolean));
  try {
    const fields = Object.entries(blocks(JSON.parse(json))[0] ?? {});
    if (!fields.some(([name]) => policyArgument.test(name))) return undefined;
    return Object.fromEntries(fields.map(([name, value]) => [name, policyArgument.test(name) ? list(value) : value]));
  } catch {
    return undefined;
  }
}
