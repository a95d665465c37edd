import { suggestion } from '../../../constructs/suggestion';
import { UserError } from '../../../constructs/user-error';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { wavesAmong } from '../../../synth/waves';
import type { EnvironmentContext } from '../../context';
import { currentCommit, type Plans, readPlans } from '../../review/plan/saved-plans';

export interface SelectionOptions {
  /** Names of stacks without the environment. @default - all but `bootstrap`; without a login to Vault, only those outside it */
  readonly parts?: readonly string[];
  /** Apply the plans that `strongroom plan --save` saved. */
  readonly saved?: boolean;
  /** Digest of the saved plans that were reviewed. @default - the plans that were saved last */
  readonly digest?: string;
}

/** The stacks that an apply was asked for, in the order of their waves. */
export interface Selection {
  readonly toApply: readonly SynthesizedStack[];
  /** Stacks that the saved plans lack. */
  readonly withoutPlan: readonly SynthesizedStack[];
  /** Stacks inside Vault, if the caller has no token. */
  readonly withoutLogin: readonly SynthesizedStack[];
  readonly saved: Plans | undefined;
}

/** @throws UserError if a stack that was named or reviewed cannot be applied. */
export async function selectStacks(context: EnvironmentContext, options: SelectionOptions): Promise<Selection> {
  const { parts = [], digest } = options;
  const requested = stacksNamed(context, parts);
  const withoutLogin = context.identity.variables['VAULT_TOKEN']
    ? []
    : requested.filter((stack) => stack.uses('vault'));
  if (parts.length > 0 && withoutLogin[0])
    throw new UserError(`${withoutLogin[0].name} is inside Vault. Log in, and put the token into VAULT_TOKEN.`);

  if (digest !== undefined && !options.saved) throw new UserError('--digest is for saved plans. Add --saved.');
  const saved = options.saved ? await readPlans(context, currentCommit(context.project), digest) : undefined;
  const unreachable = withoutLogin.find(({ name }) => saved?.files.has(name));
  if (unreachable)
    throw new UserError(
      `Nothing was applied: the saved plan of ${unreachable.name} needs a token for Vault in VAULT_TOKEN.`,
    );

  const reachable = requested.filter((stack) => !withoutLogin.includes(stack));
  const withoutPlan = reachable.filter(({ name }) => saved && !saved.files.has(name));
  return { toApply: reachable.filter((stack) => !withoutPlan.includes(stack)), withoutPlan, withoutLogin, saved };
}

/** The stack `bootstrap` has its own command. */
function stacksNamed(
  { environment, stacks }: EnvironmentContext,
  parts: readonly string[],
): readonly SynthesizedStack[] {
  const known = wavesAmong(stacks.filter(({ part }) => part !== 'bootstrap')).flat();
  const names = known.map(({ part }) => part);
  const unknown = parts.find((part) => !names.includes(part));
  if (unknown !== undefined)
    throw new UserError(`${environment.name} has no stack '${unknown}' to apply. ${suggestion(unknown, names)}`);
  return known.filter(({ part }) => parts.length === 0 || parts.includes(part));
}
