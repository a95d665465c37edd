import { z } from 'zod';
import { distinct, environmentName } from './formats';

/** What two environments can have in common, and what follows. A copied environment has it by mistake. */
export const CONSEQUENCES = {
  account: 'The roles of each could change the other.',
  databases: 'Both Vaults would change its passwords.',
  groups: 'Its members could log in to both.',
  holders: 'The same holder could help to take over both.',
  hostname: 'Clients would reach only one of them.',
  pipeline: 'Its jobs would deploy both.',
} as const;
export type Shared = keyof typeof CONSEQUENCES;

/** Things that an environment shares with another one on purpose, by the other's name. */
export const sharesWith = z.record(
  environmentName,
  distinct(z.enum(Object.keys(CONSEQUENCES) as [Shared, ...Shared[]])).min(1),
);
