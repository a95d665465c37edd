import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ListrTask } from 'listr2';
import { terminal } from '../../cli/terminal/terminal';
import type { Environment, EnvironmentInput } from '../../config/environment';
import { local } from '../../environments/local';
import { cgroup, regionFolder } from '../../region/namespaces';
import { missingRequirements } from '../../region/requirements';
import { enterRegion } from '../../region/up';
import { synthesize } from '../../synth/synthesize';
import { parseEnvironment } from '../example/project';
import { ChangedCheckout } from './changed-checkout';
import { onlyKeysLeft } from './end';
import { leftNothing, machine } from './leftovers';
import { RegionRun } from './region/region-run';
import { versions } from './region/versions';
import { Results, Skip } from './results';
import { recordOutput, runFolder } from './run-folder';
import { generateRoot, revokeRoot } from './run-root';
import { printSummary } from './summary';

/**
 * Runs `<part>/run.ts` in the namespaces of a new region on this machine.
 *
 * @param env Variables of the user.
 * @param settings Changes to environments/local.ts. They are made in a copy of the last commit. @default - none
 * @returns whether this machine can run it.
 */
export async function checkInRegion(
  part: string,
  results: Results,
  env: NodeJS.ProcessEnv,
  settings?: Partial<EnvironmentInput>,
): Promise<boolean> {
  const environment = parseEnvironment({ ...local, ...settings });
  if (!(await canDeploy(part, results, environment))) return false;
  const before = await machine();
  const copy = settings && new ChangedCheckout(join(runFolder, part));
  copy?.replace('environments/local.ts', '} satisfies', `  ...${JSON.stringify(settings)},\n$&`);
  copy?.commit();
  const program = [process.execPath, '-r', 'tsx/cjs', `test/e2e/${part}/run.ts`];
  const variables = { ...env, STRONGROOM_CHECKOUT: process.cwd() };
  await enterRegion(terminal, environment, ['env', `--chdir=${copy?.checkout ?? '.'}`, ...program], variables);
  copy?.remove();
  if (existsSync(countsFile(part))) results.add(JSON.parse(readFileSync(countsFile(part), 'utf8')));
  else results.failures.push(`${part}: the checks in the region ended early`);
  await results.run([
    results.check('the region leaves nothing behind on this machine', () => leftNothing(before, cgroup)),
  ]);
  return true;
}

/** Reports a skipped check if this machine lacks something for a region. */
export async function canDeploy(part: string, results: Results, environment: Environment): Promise<boolean> {
  const missing = await missingRequirements(synthesize({ environments: [environment] }).stacks);
  if (missing.length === 0) return true;
  const leaveOut = () => {
    throw new Skip(missing.join(' '));
  };
  await results.run([results.check(`${part}: deploy the environment into a region on this machine`, leaveOut)]);
  return false;
}

/** Deploys the environment, and runs checks with a root token. Ends this process, and with it the region. */
export async function deployAndCheck(
  part: string,
  checks: (run: RegionRun, results: Results) => ListrTask[],
): Promise<void> {
  recordOutput();
  const results = new Results();
  const run = new RegionRun();
  const own = checks(run, results);
  const steps = run.deployment.steps.map(({ title, work }) =>
    results.check(title, (say) => {
      if (results.failures.length > 0) throw new Skip('an earlier step failed');
      return work(say);
    }),
  );
  await results.run([results.phase('Deployment', () => steps)]);
  if (results.failures.length === 0) {
    await results.run([
      results.check('the holders of recovery shares generate a root token', async () =>
        generateRoot(run, run.privateKeys, await run.deployment.logInAs('break-glass')),
      ),
      ...own,
      results.check('the root token is revoked when nothing needs it any more', () => revokeRoot(run)),
    ]);
    printSummary(run, run.stacks, await versions(run).catch(({ message }: Error) => [message]));
    await results.run([
      results.check('destroy: the environment with its cluster is deleted, except what was announced', () =>
        destroy(run),
      ),
    ]);
  }
  endInRegion(part, results);
}

/** Reports the results to the process outside the region, and ends this one. */
export function endInRegion(part: string, results: Results): never {
  writeFileSync(countsFile(part), JSON.stringify(results));
  cpSync(join(regionFolder, 'logs'), join(runFolder, part), { recursive: true });
  process.exit();
}

async function destroy({ deployment, environment }: RegionRun): Promise<string> {
  // moto would accept their uploads after their roles are deleted.
  for (const node of deployment.region.nodes) node.stop();
  await deployment.strongroom(() => {}, 'destroy', environment.name, '--yes');
  return onlyKeysLeft(`https://tagging.${environment.region}.amazonaws.com`, environment);
}

/** File in which the process in a region reports its results. */
const countsFile = (part: string) => join(runFolder, `${part}.json`);
