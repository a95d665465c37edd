import type { Environment } from '../../config/environment';
import { environmentNamed } from '../../synth/synthesize';
import { state } from '../../toolkit/operate/doctor/checks/account';
import { runCheck } from '../../toolkit/operate/doctor/doctor';
import { checkContext } from '../check-context';
import type { Say } from '../e2e/results';
import { sampleOf } from '../sample';
import { awsVariables } from '../servers/moto';
import type { Drill } from './drill';
import { DrilledAccount } from './drilled-account';
import { DrilledStack } from './drilled-stack';
import { countKeys, leftBehind } from './left-behind';
import type { World } from './world';

/** Of the 14 resources of the seal stack: one round each. */
const DONE = [1, 5, 9] as const;

export const terraformKilled: Drill = {
  name: 'terraform-killed',
  steps: `Kill Terraform (kill -9) after ${DONE.join(', ')} resources of a seal stack are created.`,
  expected:
    'A remaining lock is reported, and can be released by its ID. Resources that exist in AWS but not in the state are imported. The next apply completes, and a plan is empty.',
  async run(world, say) {
    const environment = environmentNamed(world.synthesis.environments, 'dev');
    const rounds = await killIn(world, environment, say);
    return {
      happened:
        'The next apply failed because of the lock, and strongroom doctor showed who held it and how to release it. ' +
        `${rounds.map(({ adopted }) => adopted).join(', ')} resources were missing in the state. All were imported, none was created twice, and the plan was empty.`,
      figures: [{ what: 'Terraform killed → applied', seconds: rounds.map(({ seconds }) => seconds) }],
    };
  },
};

interface Round {
  /** Things that were made, and not known to the state. */
  readonly adopted: number;
  /** From the kill to the end of the next apply. */
  readonly seconds: number;
}

async function killIn(world: World, environment: Environment, say: Say): Promise<readonly Round[]> {
  const account = await DrilledAccount.of(world, environment, say);
  try {
    await account.empty();
    const synthesized = world.synthesis.stacks.find(({ name }) => name === `${environment.name}-seal`)!;
    const stack = await DrilledStack.of({
      world,
      stack: synthesized,
      env: awsVariables(process.env['AWS_ENDPOINT_URL']!),
    });
    const rounds: Round[] = [];
    for (const created of sampleOf('numbers of resources after which Terraform is killed', DONE, 1)) {
      await account.empty();
      const keys = await countKeys(environment);
      const { exitCode, done } = await stack.applyUntil(created, (apply) => apply.kill());
      if (exitCode === 0 || done >= stack.size) throw new Error('Terraform was at its end before it was killed');
      const start = Date.now();
      await unlock(environment, stack);
      const adopted = await leftBehind(environment, synthesized, await stack.known());
      stack.adopt(adopted);
      await stack.apply();
      const seconds = (Date.now() - start) / 1000;
      await stack.expectNoChange();
      const made = (await countKeys(environment)) - keys;
      const wanted = synthesized.resources('aws_kms_key').length;
      if (made !== wanted) throw new Error(`the account has ${made} keys of the stack, which has ${wanted}`);
      rounds.push({ adopted: adopted.length, seconds });
    }
    return rounds;
  } finally {
    await account.stop();
  }
}

/** Does what the doctor says. @throws Error where the lock holds nobody off, or the doctor does not name it. */
async function unlock(environment: Environment, stack: DrilledStack): Promise<void> {
  const refusal = await stack.apply().then(
    () => 'nothing',
    (error: Error) => String(error.cause),
  );
  const [, id = ''] = /Error acquiring the state lock[\s\S]*Lock Info:\s+ID:\s+(\S+)/.exec(refusal) ?? [];
  const context = checkContext({ environment, stacks: [], variables: {}, now: new Date() });
  const { verdict, found, fix = '' } = await runCheck(state, context);
  if (id === '' || verdict !== 'warning' || !fix.includes(`force-unlock ${id}`)) {
    throw new Error(`the next apply says '${refusal}', and the doctor ${verdict}: ${found}; ${fix}`);
  }
  await stack.unlock(id);
}
