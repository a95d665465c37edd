import { UserError } from '../../../constructs/user-error';
import { defaultOutdir } from '../../../synth/outdir';
import { stacksIn } from '../../../synth/written-stacks';
import type { Context } from '../../context';
import { pathIn } from '../../paths';
import { runSteps, type Step, type StepResults } from '../../steps';
import { scans } from './scans';
import type { Written } from './written';

export interface ScanOptions extends Pick<Written, 'since'> {
  /** Scans to run. @default - all */
  readonly names?: readonly string[];
}

/** Scans what `npm start` has written. A scan with findings fails. */
export async function scan(context: Context, { names = [], since }: ScanOptions = {}): Promise<StepResults> {
  const unknown = names.find((name) => !(name in scans));
  if (unknown !== undefined)
    throw new UserError(`There is no scan '${unknown}'. Use ${Object.keys(scans).join(', ')}.`);
  const { project, io } = context;
  const outdir = defaultOutdir(project.root);
  const written = { context, outdir, stacks: stacksIn(outdir, project), repository: pathIn(project), since };
  const wanted = Object.entries(scans).filter(([name]) => names.length === 0 || names.includes(name));
  const steps = wanted.map(([, { title, run }]): Step => ({ title, run: (status) => run(written, status) }));
  return runSteps(io, steps);
}
