import type { ListrTask } from 'listr2';
import type { AccountRun } from './account-run';
import { ChangedCheckout } from './changed-checkout';
import type { Results } from './results';

/** A change is compared with its base branch. Then its stacks of AWS are planned, reviewed and applied. */
export function reviewedChange(run: AccountRun, results: Results): ListrTask[] {
  const { name } = run.environment;
  let change: ChangedCheckout;
  const save = (...parts: readonly string[]) => change.run(2, 'plan', name, ...parts, '--save');
  const apply = (expected: number, ...parts: readonly string[]) =>
    change.run(expected, 'apply', name, ...parts, '--saved', '--yes');
  return [
    results.check(
      'plan --base: the comment has the grant inside Vault, as in test/e2e/reviewed-change.md',
      async () => {
        change = new ChangedCheckout(run.folder).commitExample();
        await change.hasExpectedComment('--base', 'HEAD^');
        return undefined;
      },
    ),
    results.check('apply --saved: a stack that somebody else changed since is not applied', async () => {
      await run.terraform();
      await save('network', 'seal');
      change.replace('environments/local.ts', 'cc-0000', 'cc-0001');
      await change.run(0, 'apply', name, 'seal', '--yes');
      change.restore();
      const text = await apply(1, 'network', 'seal');
      const [sentence] = /local-seal has changed since its plan was reviewed.*/.exec(text) ?? [];
      if (!sentence || !text.includes('~ unseal-key (aws_kms_key): tags')) throw new Error(`it answered: ${text}`);
      return sentence;
    }),
    results.check(
      'apply --saved: after another review it applies the rest, and a second run does nothing',
      async () => {
        await run.terraform();
        await save('seal');
        const [first, second] = [await apply(0, 'seal'), await apply(0, 'seal')];
        if (first.includes('seal: no changes') || !second.includes('seal: no changes')) throw new Error(first + second);
        return undefined;
      },
    ),
    { title: 'remove the checkout', task: () => change?.remove() },
  ];
}
