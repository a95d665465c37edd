import { type Job, runAsJob } from '../../toolkit/deploy/ci/login';
import { environmentContext } from '../context';

export async function loginCommand(name: string, job: Job, command: readonly string[]): Promise<void> {
  const { exitCode } = await runAsJob(environmentContext(name), { job, command });
  process.exitCode = exitCode;
}
