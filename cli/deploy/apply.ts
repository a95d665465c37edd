import { type ApplyOptions, apply } from '../../toolkit/deploy/apply/apply';
import { firstApply } from '../../toolkit/own-vault';
import { counted } from '../../toolkit/text';
import { environmentContext } from '../context';

export async function applyCommand(name: string, parts: readonly string[], options: ApplyOptions): Promise<void> {
  const context = environmentContext(name);
  const { unaffected, needPlan, needLogin } = await apply(context, { ...options, parts });
  if (unaffected.length > 0) console.log(`${counted(unaffected.length, 'stack')} left out as not affected.`);
  if (needPlan.length > 0) {
    process.exitCode = 2;
    console.log(`\nNo plan is saved of ${needPlan.join(', ')}. Save and review it: npx strongroom plan ${name} --save`);
  }
  if (needLogin.length > 0) {
    const { vault } = context.environment.existing;
    const next = vault ? firstApply(name) : `First initialize Vault: npx strongroom init ${name}`;
    console.log(`\nThe stacks inside Vault need a login. ${next}`);
  }
}
