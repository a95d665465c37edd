import { ask } from '../../../cli/terminal/prompt';
import type { Environment, EnvironmentInput } from '../../../config/environment';
import { type Answers, costCentreOf, newEnvironment } from '../../../config/new-environment';
import { placeholdersIn } from '../../../config/placeholders';
import type { Project } from '../../../config/project';
import { CONSEQUENCES } from '../../../config/schema/sharing';
import { UserError } from '../../../constructs/user-error';
import { loadProject } from '../../../synth/load-project';
import { confirmByTyping } from '../../ambient';
import { counted, paragraph } from '../../text';
import { stacksWithoutFindings } from '../draft';
import { refreshGeneratedFiles } from '../generated/generated-files';
import { examplesIn } from '../source-text';
import { answersIn, completed } from './env-answers';
import { podLogsNote, writeEnvironment } from './env-files';

interface EnvNewOptions extends Partial<Answers> {
  /** File with answers. Options replace them. */
  readonly from?: string;
  readonly yes?: boolean;
}

/** Writes the files of a new environment. Nothing is written before all answers are valid and its stacks have no findings. */
export async function createEnvironment(
  name: string | undefined,
  { from, yes, ...options }: EnvNewOptions,
): Promise<void> {
  const before = loadProject();
  const given = { ...(from !== undefined && answersIn(from)), ...options, ...(name !== undefined && { name }) };
  const answers = await completed(given, before, process.stdin.isTTY ? ask : undefined);
  const { input, environment } = newEnvironment(answers, before);
  if (!yes) await confirmSharing(environment);
  const project = { ...before, environments: [...before.environments, environment] };
  stacksWithoutFindings(project, input.name);

  console.log(`Wrote ${writeEnvironment(input, project.root).join(' and ')}. The stacks have no findings.`);
  const generated = `Updated ${refreshGeneratedFiles(project, input.name).join(', ')}.`;
  console.log(
    [generated, ...notes(input, environment, before, given)].flatMap((text) => paragraph('', text)).join('\n'),
  );
  console.log('\nCommit the files. Then run:');
  for (const command of ['preflight', 'bootstrap', 'apply']) console.log(`  npx strongroom ${command} ${input.name}`);
}

/** Returns what the user has not decided, and should review. */
function notes(
  input: EnvironmentInput,
  environment: Environment,
  before: Project,
  given: Partial<Answers>,
): readonly string[] {
  const { name, production, seal, podLogs } = environment;
  const shared = placeholdersIn(environment, before.organization).filter(({ place }) =>
    place.startsWith('organization:'),
  );
  const examples = Object.entries({ [`environments/${name}.ts`]: examplesIn(input), 'the organization': shared.length })
    .filter(([, count]) => count > 0)
    .map(([place, count]) => `${counted(count, 'example value')} in ${place}`);
  const copied = given.costCentre === undefined && costCentreOf(before.environments);
  return [
    copied && `The cost centre is '${copied.value}', as in ${copied.of}.`,
    given.size === undefined && !production && 'The rules for production do not apply. They need --size production.',
    production &&
      !seal.recoveryRegion &&
      `There is no recovery region. If ${environment.region} is lost, so are the unseal key and all snapshots. To keep copies, set seal.recoveryRegion in environments/${name}.ts.`,
    podLogs && podLogsNote(name),
    examples.length > 0 && `Replace ${examples.join(', and ')}. To list them: npx strongroom preflight ${name}`,
  ].filter((note) => typeof note === 'string');
}

/** @throws UserError if other environments have the same account or holders, and the user does not confirm it. */
async function confirmSharing({ name, sharesWith }: Environment): Promise<void> {
  const shared = Object.entries(sharesWith).flatMap(([other, kinds]) =>
    kinds.map((what) => `${what}: also in use by '${other}'. ${CONSEQUENCES[what]}`),
  );
  if (shared.length === 0) return;
  const text = shared.join('\n');
  if (!process.stdin.isTTY) throw new UserError(`${text}\nUse others, or confirm it with --yes.`);
  console.error(text);
  await confirmByTyping('Use them anyway?', name, 'written');
}
