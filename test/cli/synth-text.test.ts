import { IamRole } from '@cdktf/provider-aws/lib/iam-role';
import { SqsQueue } from '@cdktf/provider-aws/lib/sqs-queue';
import { checkStacks } from '../../checks/guardrails/check';
import { detailLines, summaryLines } from '../../cli/review/synth-text';
import { outcomeOf } from '../../toolkit/review/synth/report';
import { example } from '../example/project';
import { synthesizeShop } from '../stacks/small-project';

const synthesis = synthesizeShop((shop, { cluster }) => {
  new IamRole(shop, 'role', { name: `${cluster}-shop`, assumeRolePolicy: '{}' });
  for (const id of ['a', 'b', 'c']) new SqsQueue(shop, id);
});
const outcomeOn = (day: string) =>
  outcomeOf(synthesis.environments[0]!, example, synthesis, checkStacks(synthesis.stacks, example), new Date(day));
const outcome = outcomeOn('2026-01-01');
const waiver = { rule: 'CKV_AWS_27', at: '*', reason: 'Empty queues.', owner: 'shop', expires: '2099-01-31' };
const [summary, details] = [summaryLines, detailLines].map((lines) => lines([outcome], [waiver]).join('\n'));

test('costs in a region without prices use those of a named region, in the text and in the JSON', () => {
  expect(summary).toMatch(/^qa +eu-central-1 .* ~\d{3}$/m);
  expect(details).toMatch(/, ~\$\d{3} a month$/m);
  for (const text of [summary, details]) expect(text).toContain('~: with the prices of ap-southeast-1');
  expect(outcome.report.stacks.find(({ name }) => name === 'qa-cluster')!.monthlyCost).toBeNull();
  const { monthly, pricesOf } = outcome.report.estimatedCost;
  expect(pricesOf).toEqual(['ap-southeast-1']);
  expect(summary).toContain(`~${Math.round(monthly!)}\n`);
});

test('the summary shows the first warnings, and the details and the JSON have all of them', () => {
  expect(summary).toMatch(/^Warning in qa: tenant-shop\/shop\/b: The roles of CI.*^And 1 more warning\.$/ms);
  expect(details).toContain('qa-tenant-shop/shop/c: The roles of CI');
  expect(outcome.report.warnings.filter((warning) => warning.includes('aws_sqs_queue'))).toHaveLength(3);
});

test('the summary warns when the support of the Kubernetes version ends soon', () => {
  expect(summary).not.toContain('AWS supports Kubernetes');
  expect(summaryLines([outcomeOn('2027-03-01')], []).join('\n')).toContain(
    'Warning in qa: AWS supports Kubernetes 1.35',
  );
});

test("only the project's waivers have a date", () => {
  expect(summary).toContain('The project has 1 waiver. The next one expires on 2099-01-31.');
  expect(details).toContain('CKV_AWS_18 waived at * by Strongroom');
  expect(details!.match(/until \S+/g)).toEqual(['until 2099-01-31']);
});
