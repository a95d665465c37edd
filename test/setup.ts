import { appendFileSync, readFileSync } from 'node:fs';
import { HOME } from './home';

process.env['HOME'] = HOME;

// With the user's folder of charts, the stacks would be other ones.
delete process.env['STRONGROOM_CHARTS'];

// CDKTF takes a stack trace for each token and shows none of them. That would double the CPU time of the tests.
const { captureStackTrace } = Error;
Error.captureStackTrace = (target, below) => {
  if (target instanceof Error) captureStackTrace(target, below);
};

// Jest does not wait for its workers, so `time` misses them. For .ci/run, each writes its CPU seconds, with those of its children.
const cpuFile = process.env['STRONGROOM_CPU_FILE'];
if (cpuFile && process.send && process.platform === 'linux') {
  process.once('exit', () => {
    const ticks = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1)!.split(' ').slice(11, 15);
    appendFileSync(cpuFile, ticks.map((count) => `${Number(count) / 100}\n`).join(''));
  });
}
