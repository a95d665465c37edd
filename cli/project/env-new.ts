import { createEnvironment, type EnvNewOptions, type EnvNewResult } from '../../toolkit/project/env-new/env-new';
import { counted, paragraph } from '../../toolkit/text';
import { projectContext } from '../context';
import { podLogsNote } from './pod-logs-note';

export async function envNewCommand(name: string | undefined, options: EnvNewOptions): Promise<void> {
  const result = await createEnvironment(projectContext(), { ...options, ...(name !== undefined && { name }) });
  const generated = `Updated ${result.generated.join(', ')}.`;
  console.log([generated, ...notes(result)].flatMap((text) => paragraph('', text)).join('\n'));
  console.log('\nCommit the files. Then run:');
  for (const command of ['preflight', 'bootstrap', 'apply'])
    console.log(`  npx strongroom ${command} ${result.environment.name}`);
}

/** Returns what the user has not decided, and should review. */
function notes({ environment, given, exampleValues, copiedCostCentre: copied }: EnvNewResult): readonly string[] {
  const { name, production, seal, podLogs } = environment;
  const examples = Object.entries({
    [`environments/${name}.ts`]: exampleValues.own,
    'the organization': exampleValues.shared,
  })
    .filter(([, count]) => count > 0)
    .map(([place, count]) => `${counted(count, 'example value')} in ${place}`);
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
