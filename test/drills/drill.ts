import type { Say } from '../e2e/results';
import { sampleSize } from '../sample';
import type { World } from './world';

/** An incident, caused and handled on real servers. */
export interface Drill {
  /** Name for `--only`. */
  readonly name: string;
  /** What the drill does, in the imperative. */
  readonly steps: string;
  readonly expected: string;
  /** Runs only if `--only` names it. @default false */
  readonly onDemand?: boolean;
  /**
   * Runs the drill. It may leave nodes stopped, but must clean up everything else.
   *
   * @throws Error if a result is not as expected, Skip if this machine lacks a tool.
   */
  run(world: World, say: Say): Promise<Observed>;
}

export interface Observed {
  readonly happened: string;
  /** @default - none */
  readonly figures?: readonly Figure[];
}

/** A measured duration, once for each run. */
export interface Figure {
  readonly what: string;
  readonly seconds: readonly number[];
  /** Maximum durations, with their sources. @default - none */
  readonly claims?: readonly Claim[];
}

interface Claim {
  readonly by: string;
  readonly seconds: number;
}

/** Runs `work` several times, or once in a sample. @param times Three are enough for a median. */
export async function repeated<T>(work: (round: number) => Promise<T>, times = 3): Promise<readonly T[]> {
  const results: T[] = [];
  const rounds = sampleSize('rounds of a drill', times, 1);
  for (let round = 1; round <= rounds; round++) results.push(await work(round));
  return results;
}

export function median(numbers: readonly number[]): number {
  const sorted = [...numbers].sort((a, b) => a - b);
  const middle = sorted.length / 2;
  return sorted.length % 2 ? sorted[Math.floor(middle)]! : (sorted[middle - 1]! + sorted[middle]!) / 2;
}

/** Compares the median with a target. A missed target is shown, but fails no drill, because machines differ. */
export function claimed(measured: readonly number[], { by, seconds }: Claim): string {
  return `${median(measured) <= seconds ? '' : 'not '}≤ ${seconds} s (${by})`;
}

export function inSeconds(seconds: number): string {
  return `${seconds.toFixed(seconds < 0.1 ? 3 : seconds < 10 ? 2 : 1)} s`;
}
