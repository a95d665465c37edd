// Compares `strongroom dev` with a script that starts Vault, and runs `terraform init` and `apply` on the same stacks.
// The script gets its stacks and databases for free. Arguments: the folder of a project (default: this one), and an environment.
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { caller } from '../cli/caller';
import { runProgram } from '../synth/run-program';
import type { SynthesizedStack } from '../synth/synthesized-stack';
import { wavesAmong } from '../synth/waves';
import { stacksIn } from '../synth/written-stacks';
import { providePrograms } from '../toolkit/dev/programs';
import { Sandbox } from '../toolkit/dev/sandbox';
import { startVault } from '../toolkit/dev/servers/vault';
import { table } from '../toolkit/text';

const [project = '.', environment = 'dev'] = process.argv.slice(2);

function strongroom(...args: readonly string[]): Promise<unknown> {
  const installed = 'node_modules/strongroom/cli/bin.js';
  const program = existsSync(join(project, installed)) ? installed : 'cli/bin.js';
  return promisify(execFile)(process.execPath, [program, ...args], { cwd: project });
}

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1000;
}

async function script(sandbox: Sandbox, stacks: readonly SynthesizedStack[]): Promise<void> {
  const folder = join(sandbox.folder, 'script');
  mkdirSync(folder);
  const vault = await startVault(sandbox.programs.vault, folder, { HOME: folder });
  try {
    await vault.root.expect('DELETE', 'sys/mounts/secret');
    const terraform = sandbox.terraform(vault.rootToken);
    for (const { name, json } of wavesAmong(stacks).flat()) {
      const directory = join(folder, name);
      mkdirSync(directory);
      const provider = { vault: { address: vault.root.address } };
      writeFileSync(join(directory, 'cdk.tf.json'), JSON.stringify({ ...json, provider }));
      await terraform.init({ name, directory });
      await terraform.apply({ name, directory });
    }
  } finally {
    await vault.stop();
  }
}

void runProgram(async () => {
  const programs = await providePrograms(caller());
  await strongroom('synth');
  const declared = stacksIn(join(project, 'cdktf.out')).filter((stack) => stack.environment.name === environment);
  const rows: string[][] = [];
  for (const round of [1, 2, 3]) {
    console.error(`Round ${round} of 3`);
    const ofDev = await secondsOf(() => strongroom('dev', environment));
    const ofScript = await Sandbox.run(programs, async (sandbox) => {
      const { stacks } = await sandbox.prepare(declared);
      return secondsOf(() => script(sandbox, stacks));
    });
    rows.push([`${ofDev.toFixed(1)} s`, `${ofScript.toFixed(1)} s`, (ofDev / ofScript).toFixed(2)]);
  }
  console.log(table(['dev', 'script', 'ratio'], rows));
});
