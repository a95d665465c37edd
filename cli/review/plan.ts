import { UserError } from '../../constructs/user-error';
import { comment } from '../../toolkit/review/plan/comment';
import { type PlanOptions, plan } from '../../toolkit/review/plan/plan';
import { projectContext } from '../context';
import { terminalText } from './plan-text';

interface Options extends PlanOptions {
  readonly json?: boolean;
  readonly comment?: boolean;
}

const exitCodes = { unchanged: 0, incomplete: 1, changed: 2 } as const;

export async function planCommand(names: readonly string[], options: Options): Promise<void> {
  if (options.json && options.comment) throw new UserError('--json and --comment cannot be used together. Choose one.');
  const { review, outcome } = await plan(projectContext(), { ...options, names });
  if (options.json) console.log(JSON.stringify(review, null, 2));
  else console.log(options.comment ? comment(review) : terminalText(review));
  process.exitCode = exitCodes[outcome];
}
