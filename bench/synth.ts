import { cpus } from 'node:os';
import { runProgram } from '../synth/run-program';
import { table } from '../toolkit/text';
import { measure } from './measure';

const RUNS = 3;
/** The first one is the peer. */
const programs = {
  'AWS CDK: a VPC, a key and a cluster for five environments': 'aws-cdk/app.js',
  'the same, without its validation': 'aws-cdk/app.js --unchecked',
  'all five environments, synthesized and checked': 'all-environments.ts',
  'VPC and EKS of one environment': 'vpc-and-eks.ts',
  'the same, importing the barrel': 'vpc-and-eks.ts @cdktf/provider-aws',
  ...Object.fromEntries(
    [50, 500].map((count) => [`one environment and ${count} more tenants`, `many-tenants.ts ${count}`]),
  ),
};

runProgram(async () => {
  const usages = await measure(Object.values(programs), RUNS);
  const rows = Object.keys(programs).map((title, index) => {
    const { wallSeconds, cpuSeconds, peakMegabytes } = usages[index]!;
    const figures = [cpuSeconds / usages[0]!.cpuSeconds, cpuSeconds, wallSeconds];
    return [title, ...figures.map((figure) => Number(figure.toFixed(2))), Math.round(peakMegabytes)];
  });
  console.log(
    `Medians of ${RUNS} runs after one warm-up, ${cpus().length} × ${cpus()[0]?.model}, Node ${process.version}\n`,
  );
  console.log(table(['program', 'CPU ratio', 'CPU s', 'wall s', 'peak MB'], rows));
});
