import type { SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import { isLiteral, type Leaf, leaves, texts } from '../../../synth/terraform-json';

/**
 * The first passwords of Redis connections. They are the only secrets that state may contain, because version 5.6 of the Vault provider has no
 * write-only argument for them. Such a password must come from a variable without other uses, Terraform must ignore later changes, and Vault must
 * rotate it in the same apply.
 */
export interface ThrowAwayPasswords {
  /** Path of the password argument, by connection. */
  readonly arguments: ReadonlyMap<SynthesizedElement, string>;
  /** Names of the variables with the passwords. */
  readonly variables: ReadonlySet<string>;
}

export function throwAwayPasswords(stack: SynthesizedStack): ThrowAwayPasswords {
  const found = stack.resources('vault_database_secret_backend_connection').flatMap((at) => {
    const password = leaves(at.config).find(({ path }) => /^redis(\.0)?\.password$/.test(path));
    const variable = password && variableOf(password);
    const safe = variable && isIgnoredLater(at) && isRotated(stack, at) && uses(stack, variable) === 1;
    return safe ? [{ at, path: password.path, variable }] : [];
  });
  return {
    arguments: new Map(found.map(({ at, path }) => [at, path])),
    variables: new Set(found.map(({ variable }) => variable)),
  };
}

function variableOf({ value }: Leaf): string | undefined {
  return /^\$\{var\.([\w-]+)\}$/.exec(String(value))?.[1];
}

function isIgnoredLater({ config }: SynthesizedElement): boolean {
  return leaves(config['lifecycle']).some(
    ({ path, value }) => /^(0\.)?ignore_changes\.\d+$/.test(path) && value === 'redis[0].password',
  );
}

function isRotated(stack: SynthesizedStack, { address, config: { backend, name } }: SynthesizedElement): boolean {
  return (
    isLiteral(backend) &&
    isLiteral(name) &&
    stack
      .resources('vault_generic_endpoint')
      .some(
        ({ config }) =>
          config['path'] === `${backend}/rotate-root/${name}` && texts(config['depends_on']).includes(address),
      )
  );
}

function uses(stack: SynthesizedStack, variable: string): number {
  const reference = new RegExp(`\\bvar\\.${variable}(?![\\w-])`);
  return [
    ...stack.allResources(),
    ...stack.allData(),
    ...stack.allEphemeral(),
    ...stack.providers,
    ...stack.outputs,
    ...stack.modules,
    stack.locals,
  ]
    .flatMap(({ config }) => leaves(config))
    .filter(({ value }) => reference.test(String(value))).length;
}
