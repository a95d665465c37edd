import { join } from 'node:path';
import { Child } from '../../cli/clients/process';
import { workflows } from '../workflows/workflow';
import { type Results, Skip } from './results';
import { runFolder } from './run-folder';

/** Runs the steps of check.yml in their order. They need no account and no cluster. */
export async function checkWorkflow(results: Results, env: NodeJS.ProcessEnv): Promise<void> {
  const logFile = join(runFolder, 'check.log');
  const scripts = [...workflows.get('check.yml')!.values()].flatMap(({ steps = [] }) =>
    steps.flatMap(({ run }) => run ?? []),
  );
  await results.run(
    scripts.map((script) =>
      results.check(`check workflow: ${script}`, async (say) => {
        if (script.includes('go install')) throw new Skip('it would install Trivy into your home folder');
        const lines: string[] = [];
        const onLine = (line: string) => {
          lines.push(line);
          say(line);
        };
        const code = await new Child({ name: script, command: ['bash', '-e', '-c', script], env, logFile, onLine })
          .exitCode;
        if (code === 3 && script.includes('strongroom scan'))
          throw new Skip(`No findings, but ${lines.at(-1)} See ${logFile}.`);
        if (code !== 0) throw new Error(lines.slice(-40).join('\n'));
        return undefined;
      }),
    ),
  );
}
