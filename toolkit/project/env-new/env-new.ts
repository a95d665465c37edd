import type { Environment } from '../../../config/environment';
import { type Answers, costCentreOf, newEnvironment } from '../../../config/new-environment';
import { placeholdersIn } from '../../../config/placeholders';
import { CONSEQUENCES } from '../../../config/schema/sharing';
import { confirm } from '../../confirm';
import type { Context } from '../../context';
import type { Io } from '../../io';
import { stacksWithoutFindings } from '../draft';
import { refreshGeneratedFiles } from '../generated/generated-files';
import { examplesIn } from '../source-text';
import { answersIn, completed } from './env-answers';
import { writeEnvironment } from './env-files';

export interface EnvNewOptions extends Partial<Answers> {
  /** File with answers. Options replace them. */
  readonly from?: string;
  readonly yes?: boolean;
}

export interface EnvNewResult {
  readonly environment: Environment;
  /** The source files that were written, relative to the project. */
  readonly files: readonly string[];
  /** The generated files that have changed. */
  readonly generated: readonly string[];
  /** The answers from options and from the file. */
  readonly given: Partial<Answers>;
  /** Numbers of example values in the new file, and in the organization. */
  readonly exampleValues: { readonly own: number; readonly shared: number };
  /** Set if the cost centre comes from another environment. */
  readonly copiedCostCentre: ReturnType<typeof costCentreOf>;
}

/** Writes the files of a new environment. Nothing is written before all answers are valid and its stacks have no findings. */
export async function createEnvironment(
  { project: before, io }: Context,
  { from, yes, ...options }: EnvNewOptions,
): Promise<EnvNewResult> {
  const given = { ...(from !== undefined && answersIn(from)), ...options };
  const answers = await completed(io, given, before);
  const { input, environment } = newEnvironment(answers, before);
  if (!yes) await confirmSharing(io, environment);
  const project = { ...before, environments: [...before.environments, environment] };
  stacksWithoutFindings(project, input.name);

  const files = writeEnvironment(input, project.root);
  // These files stay even if the generated files cannot be updated.
  io.print(`Wrote ${files.join(' and ')}. The stacks have no findings.`);
  const generated = refreshGeneratedFiles(project, input.name);
  const shared = placeholdersIn(environment, before.organization).filter(({ place }) =>
    place.startsWith('organization:'),
  );
  return {
    environment,
    files,
    generated,
    given,
    exampleValues: { own: examplesIn(input), shared: shared.length },
    copiedCostCentre: given.costCentre === undefined ? costCentreOf(before.environments) : undefined,
  };
}

/** @throws UserError if other environments have the same account or holders, and the user does not confirm it. */
async function confirmSharing(io: Io, { name, sharesWith }: Environment): Promise<void> {
  const shared = Object.entries(sharesWith).flatMap(([other, kinds]) =>
    kinds.map((what) => `${what}: also in use by '${other}'. ${CONSEQUENCES[what]}`),
  );
  if (shared.length === 0) return;
  io.info(shared.join('\n'));
  await confirm(io, {
    question: 'Use them anyway?',
    word: name,
    action: 'written',
    withoutTerminal: 'Use others, or confirm it with --yes.',
  });
}
