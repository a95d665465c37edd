import { SynthesizedStack } from '../../../../synth/synthesized-stack';
import { review } from '../../../../toolkit/review/plan/review';
import { synthesizedPlan } from '../../../../toolkit/review/plan/synthesized-plan';
import { synthesizeAll } from '../../../all-stacks';

/** Reviews the tenant as it is, after it had another text in its release. */
function after(now: string, earlier: string) {
  const all = synthesizeAll().stacks.filter(({ environment }) => environment.name === 'prod');
  const stack = all.find(({ part }) => part === 'tenant-ecommerce')!;
  const before = new SynthesizedStack(stack, JSON.parse(JSON.stringify(stack.json).replaceAll(now, earlier)));
  return review(all, new Map([[stack.name, { plan: synthesizedPlan(before, stack) }]]));
}

test('a new delivery and a deleted object are decisions, also without a change in Vault', () => {
  expect(after('sample-config', 'earlier')).toMatchObject({
    gains: [
      {
        subject: 'namespace ecommerce',
        text: 'gets api_key of ecommerce/data/shared/config as sample-config, by CSI driver',
      },
    ],
    losses: [{ subject: 'ecommerce/earlier', text: 'SecretProviderClass is deleted' }],
  });
});

test('what is not a name does not leave the state', () => {
  expect(JSON.stringify(after('sample-config', 'hvs.PLANTED'))).not.toContain('PLANTED');
});
