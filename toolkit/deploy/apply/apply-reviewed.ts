import { UserError } from '../../../constructs/user-error';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Plan, Terraform } from '../../clients/terraform';
import { changedResources } from '../../review/plan/changed-resource';
import { unreviewed } from '../../review/plan/unreviewed';
import { resourceLine } from '../../review/plan/words';

/** Applies a saved plan. If the state has changed since, makes a new plan, and applies it if everything in it was reviewed. */
export async function applyReviewed(
  terraform: Terraform,
  stack: SynthesizedStack,
  file: Uint8Array,
  applyPlan: (plan: Plan, isSaved: boolean) => Promise<boolean>,
): Promise<boolean> {
  let reviewed: Plan | undefined;
  try {
    return await terraform.withPlan(
      stack,
      (plan) => {
        reviewed = plan;
        return applyPlan(plan, true);
      },
      file,
    );
  } catch (error) {
    if (!reviewed || !/Saved plan (is stale|does not match)/.test(String((error as Error).cause))) throw error;
  }
  const stale = reviewed;
  return terraform.withPlan(stack, (plan) => {
    const others = changedResources(stack, unreviewed(plan, stale));
    if (others.length === 0) return applyPlan(plan, false);
    throw new UserError(
      `${stack.name} has changed since its plan was reviewed, so nothing of it was applied. Not reviewed:\n` +
        `${others.map((one) => `  ${resourceLine(one)}`).join('\n')}\n` +
        `Save and review the new plan: npx strongroom plan ${stack.environment.name} --save`,
    );
  });
}
