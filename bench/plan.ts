import { spawnSync } from 'node:child_process';
import { projectContext } from '../cli/context';
import { runProgram } from '../synth/run-program';
import { synthesizeOne } from '../synth/synthesize';
import { runStacks } from '../toolkit/terraform/run-stacks';

/** Compares `strongroom plan` with its Terraform commands alone, in the same order. Run it in the shell of `strongroom up`. */
runProgram(async () => {
  // moto always reports changes for the stacks of AWS, so that later stacks would wait instead of being planned.
  const stacks = synthesizeOne('local').stacks.filter((stack) => stack.uses('helm') || stack.uses('vault'));
  const login = ['role=ci-apply', `region=${process.env['AWS_REGION']}`, 'header_value=strongroom-local'];
  process.env['VAULT_TOKEN'] = String(spawnSync('vault', ['login', '-method=aws', '-token-only', ...login]).stdout);
  const programs = [
    async () => spawnSync(process.execPath, ['cli/bin.js', 'plan', ...stacks.map(({ name }) => name)]).status === 0,
    () =>
      runStacks(projectContext(), stacks, 'plan', async (terraform, stack) => {
        await terraform.init(stack);
        return terraform.withPlan(stack, async () => undefined);
      }),
  ];
  const seconds = programs.map((): number[] => []);
  for (let round = 0; round < 3; round++) {
    for (const [index, program] of programs.entries()) {
      const start = performance.now();
      if (!(await program())) throw new Error('A plan failed, or has changes. See npx strongroom plan local.');
      seconds[index]!.push((performance.now() - start) / 1000);
    }
  }
  const [all = 0, alone = 0] = seconds.map((times) => times.sort((a, b) => a - b)[1]);
  const more = Math.round((all / alone - 1) * 100);
  console.log(
    `${stacks.length} stacks: strongroom plan ${all.toFixed(1)} s, Terraform alone ${alone.toFixed(1)} s, ${more} % more`,
  );
});
