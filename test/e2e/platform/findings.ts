import type { Result } from '../../../toolkit/operate/doctor/check';
import type { RegionRun } from '../region/region-run';

/** Runs `doctor` or `verify`. @returns a line for each check: verdict, name, and what it found */
export async function findings(run: RegionRun, command: string, env: NodeJS.ProcessEnv = {}): Promise<string> {
  const lines: string[] = [];
  const program = ['sh', '-c', `npx strongroom ${command} local --json 2> /dev/null || true`] as const;
  await run.deployment.execute(program, (line) => lines.push(line), env);
  const all: readonly Result[] = JSON.parse(lines.join(''));
  return all.map(({ verdict, check, found }) => `${verdict} ${check} ${found}`).join('\n');
}

/** @throws Error with the report, unless it matches all patterns. */
export function requireAll(report: string, ...patterns: readonly RegExp[]): undefined {
  const missing = patterns.filter((pattern) => !pattern.test(report));
  if (missing.length > 0) throw new Error(`${missing.join(' and ')} is not in:\n${report}`);
}
