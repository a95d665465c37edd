import { Steps } from '../../../cli/progress';
import { UserError } from '../../../constructs/user-error';
import { inProject } from '../../../synth/load-project';
import { defaultOutdir } from '../../../synth/outdir';
import { stacksIn } from '../../../synth/written-stacks';
import { counted } from '../../text';
import { scans } from './scans';
import type { Written } from './written';

/** Counts the scans that were left out. */
class ScanSteps extends Steps {
  get skipped(): number {
    return this.leftOut;
  }
}

/**
 * Scans what `npm start` has written. Exits with 1 if a scan has findings, or else with 3 if a scan was left out.
 *
 * @param names Scans to run. Empty for all.
 */
export async function scan(names: readonly string[], { since }: Pick<Written, 'since'> = {}): Promise<void> {
  const unknown = names.find((name) => !(name in scans));
  if (unknown !== undefined)
    throw new UserError(`There is no scan '${unknown}'. Use ${Object.keys(scans).join(', ')}.`);
  const outdir = defaultOutdir();
  const written = { outdir, stacks: stacksIn(outdir), repository: inProject(), since };
  const wanted = Object.entries(scans).filter(([name]) => names.length === 0 || names.includes(name));
  const steps = new ScanSteps();
  await steps.run(wanted.map(([, { title, run }]) => steps.step(title, (say) => run(written, say))));
  if (steps.skipped > 0) console.log(`${counted(steps.skipped, 'scan')} left out. Install what is missing.`);
  process.exitCode = steps.failures.length > 0 ? 1 : steps.skipped > 0 ? 3 : 0;
}
