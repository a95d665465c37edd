import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { resolve } from 'node:path';
import type { Environment } from '../config/environment';
import { libraryRoot } from '../config/library';
import { UserError } from '../constructs/user-error';
import { synthesizeOne } from '../synth/synthesize';
import type { Context } from '../toolkit/context';
import type { Io, Status } from '../toolkit/io';
import { poll } from '../toolkit/poll';
import { runSteps } from '../toolkit/steps';
import { regionVariables } from './aws';
import { deployableEnvironment } from './deployable';
import { Deployment } from './deployment';
import { regionFolder, runInNamespaces } from './namespaces';
import { findPrograms } from './programs';
import { missingRequirements } from './requirements';

/**
 * Creates a region of AWS on this machine, deploys an environment into it, and runs a command or a shell there. Then deletes the region.
 *
 * @param given Name of the environment, if the user has given one.
 * @returns the exit code of the command.
 */
export async function up(context: Context, given: string | undefined, command: readonly string[]): Promise<number> {
  const { STRONGROOM_REGION: around } = process.env;
  if (around) throw new UserError(`This shell is in the region of '${around}'. Exit it first.`);
  const environment = deployableEnvironment(context.project.environments, given);
  const { name } = environment;
  if (process.env['STRONGROOM_CGROUP']) return deploy(context, environment, command);
  const missing = await missingRequirements(synthesizeOne(name, context.project).stacks);
  if (missing.length > 0) throw new UserError(missing.join('\n'));
  const again = [process.execPath, resolve(libraryRoot, 'cli/bin.js'), 'up', name, '--', ...command];
  return enterRegion(context.io, environment, again);
}

/**
 * Runs a program in the namespaces of a region. All other programs of a region are built before, because it has no access to the internet.
 *
 * @param env @default - the variables of this process
 * @returns the exit code.
 */
export async function enterRegion(
  io: Io,
  environment: Environment,
  command: readonly string[],
  env = process.env,
): Promise<number> {
  const run = (say: Status) => findPrograms(say).then(() => undefined);
  const { failed } = await runSteps(io, [{ title: 'find or build the programs of a region', run }]);
  return failed.length > 0 ? 1 : runInNamespaces(command, { ...env, ...regionVariables(environment) });
}

/** Deploys an environment, and runs a command or a shell. The region ends with this process. */
async function deploy({ project, io }: Context, environment: Environment, command: readonly string[]): Promise<never> {
  const { name } = environment;
  const deployment = new Deployment(environment, synthesizeOne(name, project).stacks);
  let failed = false;
  for (const { title, work } of deployment.steps) {
    failed = (await runSteps(io, [{ title, run: work }])).failed.length > 0;
    if (failed) break;
  }
  if (failed && (command.length > 0 || !io.isInteractive)) process.exit(1);
  const vault = failed ? undefined : await poll(() => deployment.vault().health(), 10);
  const version = typeof vault === 'object' ? `, with Vault ${vault.version}` : '';
  const state = failed ? 'A step failed.' : `'${name}' is deployed${version}.`;
  if (command.length === 0) io.print(welcome(name, state));
  const [program = process.env['SHELL'] ?? 'sh', ...args] = command;
  const env = { ...deployment.variables, STRONGROOM_REGION: name };
  const [code] = await once(spawn(program, args, { stdio: 'inherit', env }), 'exit');
  process.exit(code ?? 1);
}

/** Says how to look around. */
function welcome(environment: string, state: string): string {
  return `
${state}
This shell is inside the region, and logged in to AWS, to the cluster and to Vault:
  kubectl get pods --all-namespaces
  vault status
  aws s3 ls
  npx strongroom plan ${environment} platform
To delete the region, exit the shell. Logs: ${regionFolder}/logs
`;
}
