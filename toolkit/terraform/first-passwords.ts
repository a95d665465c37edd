import { isDeepStrictEqual } from 'node:util';
import { UserError } from '../../constructs/user-error';
import { missingPassword } from '../../constructs/vault/engines/database-throw-away-password';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import type { Plan, ResourceChange } from '../clients/terraform';
import type { Identity } from '../identity';

/** An argument of a resource whose value is a variable. */
interface Use {
  /** Environment variable that sets it, such as `TF_VAR_shop_db_password`. */
  readonly variable: string;
  readonly address: string;
  /** Names of its blocks, then its own. */
  readonly path: readonly string[];
}

/** Environment variables of the write-only arguments in stacks, sorted. Only the apply that sends such a value needs it. */
export function secretVariables(stacks: readonly SynthesizedStack[]): readonly string[] {
  return [...new Set(stacks.flatMap(writeOnlyUses).map(({ variable }) => variable))].sort();
}

/** Those of {@link secretVariables} without a value. GitHub sets a variable to an empty text if its secret does not exist. */
export function missingSecrets(identity: Identity, stacks: readonly SynthesizedStack[]): readonly string[] {
  return secretVariables(stacks).filter((variable) => !identity.variables[variable]);
}

/**
 * Values for the missing secrets. Terraform accepts an ephemeral variable for a saved plan only if the plan had one too, and then
 * requires it. {@link requireSecrets} refuses each plan that would send a placeholder.
 */
export function placeholders(identity: Identity, stacks: readonly SynthesizedStack[]): NodeJS.ProcessEnv {
  return Object.fromEntries(missingSecrets(identity, stacks).map((variable) => [variable, missingPassword]));
}

/** @throws UserError with the names of the variables, if a plan sends a secret that the identity does not have. */
export function requireSecrets(identity: Identity, stack: SynthesizedStack, { resource_changes = [] }: Plan): void {
  const needed = (uses: readonly Use[], needs: (use: Use, change: ResourceChange['change']) => boolean) => {
    const found = uses.filter((use) =>
      resource_changes.some(({ address, change }) => address.split('[')[0] === use.address && needs(use, change)),
    );
    return [...new Set(found.map(({ variable }) => variable))].join(', ');
  };
  const secrets = needed(
    writeOnlyUses(stack),
    (use, change) => !identity.variables[use.variable] && sends(use, change),
  );
  const throwAway = needed(
    usesOf(stack, (config) => config['default'] === missingPassword),
    ({ path }, { actions, after }) => actions.includes('create') && valueAt(after, path) === missingPassword,
  );
  const { name, part, environment } = stack;
  const problems = [
    secrets &&
      `${name}: the plan sends a secret, but there is no value in ${secrets}. ` +
        `In a pipeline, add a secret of that name to the environment ${environment.name}. Then apply again.`,
    throwAway &&
      `${name}: the plan was made without the first password in ${throwAway}, which a saved plan cannot get later. ` +
        `Set it, and apply this stack once yourself: npx strongroom apply ${environment.name} ${part}`,
  ].filter(Boolean);
  if (problems.length > 0) throw new UserError(problems.join('\n'));
}

/** Providers send a write-only value when they create the resource, and when the number beside it changes. */
function sends({ path }: Use, { actions, before, after }: ResourceChange['change']): boolean {
  if (actions.includes('create')) return true;
  const numbers = ['version', 'revision'].map((suffix) => path.with(-1, `${path.at(-1)}_${suffix}`));
  return (
    actions.includes('update') && numbers.some((one) => !isDeepStrictEqual(valueAt(before, one), valueAt(after, one)))
  );
}

function writeOnlyUses(stack: SynthesizedStack): readonly Use[] {
  const uses = usesOf(stack, (config) => config['ephemeral'] === true && config['default'] === null);
  return uses
    .filter(({ path }) => path.some((name) => name.endsWith('_wo')))
    .map((use) => ({
      ...use,
      path: use.path.slice(0, use.path.findIndex((name) => name.endsWith('_wo')) + 1),
    }));
}

function usesOf(
  stack: SynthesizedStack,
  matches: (variable: Readonly<Record<string, unknown>>) => boolean,
): readonly Use[] {
  const names = stack.variables.filter(({ config }) => matches(config)).map(({ type }) => type);
  if (names.length === 0) return [];
  const within = (value: unknown, address: string, path: readonly string[]): readonly Use[] => {
    if (typeof value === 'object' && value !== null)
      return Object.entries(value).flatMap(([key, inner]) => within(inner, address, [...path, key]));
    const used = [...String(value).matchAll(/\bvar\.([\w-]+)/g)].filter(([, name]) => names.includes(name!));
    return used.map(([, name]) => ({ variable: `TF_VAR_${name}`, address, path }));
  };
  return stack.allResources().flatMap(({ address, config }) => within(config, address, []));
}

/** In a plan, a single block is a list of one. */
function valueAt(value: unknown, [name, ...rest]: readonly string[]): unknown {
  if (name === undefined) return value;
  const block = Array.isArray(value) && !/^\d+$/.test(name) ? value[0] : value;
  return valueAt((block as Readonly<Record<string, unknown>> | null | undefined)?.[name], rest);
}
