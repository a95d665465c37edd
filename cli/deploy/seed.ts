import type { Sources } from '../../toolkit/deploy/seed/given';
import { readSeedInput, type SeedOptions, seed } from '../../toolkit/deploy/seed/seed';
import { environmentContext } from '../context';
import { printOutcomes } from '../operate/secret-outcomes';

interface SeedFlags extends Omit<SeedOptions, 'input'>, Omit<Sources, 'stdin'> {
  readonly fromStdin?: boolean;
  readonly json?: boolean;
}

export async function seedCommand(name: string, { fromStdin, json, ...options }: SeedFlags): Promise<void> {
  const input = await readSeedInput({ ...options, ...(fromStdin && { stdin: standardInput() }) });
  const { outcomes } = await seed(environmentContext(name), { ...options, input });
  printOutcomes(outcomes, json);
}

async function* standardInput(): AsyncIterable<Buffer> {
  if (process.stdin.isTTY) console.error('Reading standard input. End it with ctrl-D.');
  yield* process.stdin;
}
