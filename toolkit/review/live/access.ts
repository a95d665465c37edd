import { liveReport } from '../../../checks/access/live/report';
import type { AccessReport } from '../../../checks/access/report';
import type { Caller, EnvironmentContext } from '../../context';
import { connectLive } from './connection';
import { type LeastPolicy, leastPolicy } from './least-policy';
import { readVault } from './read-vault';
import { readingStatus } from './reader';

interface LiveAccessOptions {
  /** Whether to record where each policy of a login is attached. @default false */
  readonly withOrigins?: boolean;
}

/** Reports who can do what in a running Vault. With an environment, the report also has the differences from the program. */
export async function liveAccess(
  context: Caller | EnvironmentContext,
  { withOrigins = false }: LiveAccessOptions = {},
): Promise<AccessReport> {
  const live = await connectLive({ stacks: [], ...context });
  return context.io.withStatus(async (status) => {
    const onProgress = readingStatus(live.pace, status);
    return liveReport(await readVault(live, onProgress), {
      address: live.vault.address,
      version: live.version,
      ...('stacks' in context && { program: { environment: context.environment.name, stacks: context.stacks } }),
      withOrigins,
      onProgress,
    });
  });
}

/** Returns the policy that {@link liveAccess} needs. */
export async function liveAccessPolicy(context: Caller | EnvironmentContext): Promise<LeastPolicy> {
  return leastPolicy(await connectLive({ stacks: [], ...context }));
}
