import { spawn } from 'node:child_process';
import { join } from 'node:path';

export interface Usage {
  readonly wallSeconds: number;
  readonly cpuSeconds: number;
  readonly peakMegabytes: number;
}

/**
 * Runs programs of this folder in turn, several times after one warm-up, so that a slow minute of the machine affects all of them.
 *
 * @param programs Each with its arguments, as on a command line.
 * @returns the median of each figure, for each program.
 * @throws Error when a program fails.
 */
export async function measure(programs: readonly string[], runs: number): Promise<readonly Usage[]> {
  const usages = programs.map((): Usage[] => []);
  for (let run = 0; run <= runs; run += 1) {
    console.error(run === 0 ? 'warming up' : `run ${run} of ${runs}`);
    for (const [index, program] of programs.entries()) {
      const usage = await runOnce(program);
      if (run > 0) usages[index]!.push(usage);
    }
  }
  return usages.map((all) => {
    const median = (figure: keyof Usage) =>
      all.map((usage) => usage[figure]).sort((a, b) => a - b)[Math.floor(runs / 2)]!;
    return {
      wallSeconds: median('wallSeconds'),
      cpuSeconds: median('cpuSeconds'),
      peakMegabytes: median('peakMegabytes'),
    };
  });
}

function runOnce(program: string): Promise<Usage> {
  const [file = '', ...args] = program.split(' ');
  return new Promise((resolve, reject) => {
    const started = performance.now();
    const child = spawn(
      process.execPath,
      [
        ...(file.endsWith('.ts') ? ['-r', 'tsx/cjs'] : []),
        ...['-r', join(__dirname, 'report-usage.js'), join(__dirname, file), ...args],
      ],
      { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] },
    );
    let usage: NodeJS.ResourceUsage | undefined;
    child.on('message', (message) => {
      usage = message as NodeJS.ResourceUsage;
    });
    child.on('exit', (code) => {
      if (code !== 0 || !usage) return reject(new Error(`bench/${program} exited with ${code}`));
      resolve({
        wallSeconds: (performance.now() - started) / 1000,
        cpuSeconds: (usage.userCPUTime + usage.systemCPUTime) / 1e6,
        peakMegabytes: usage.maxRSS / 1024,
      });
    });
  });
}
