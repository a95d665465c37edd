import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ListrTask } from 'listr2';
import { Eks } from '../../../region/eks';
import { findMoto } from '../../../region/tools';
import { environmentNamed, synthesize } from '../../../synth/synthesize';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { wavesAmong } from '../../../synth/waves';
import { Terraform } from '../../../toolkit/clients/terraform';
import { awsVariables, Moto, s3ControlVariables, useAws } from '../../servers/moto';
import { type Results, Skip } from '../results';
import { environmentName, folderFor, releasedStack, requireNoReplacement } from './released';

/** Applies the AWS stacks as they were released. Then plans and applies today's stacks in the same folders. */
export function awsUpgrade(results: Results): ListrTask[] {
  const { environments, stacks, write } = synthesize({ environment: environmentName, outdir: folderFor('cdktf.out') });
  const environment = environmentNamed(environments, environmentName);
  const waves = wavesAmong(stacks.filter((stack) => stack.requiredProviders.every(({ type }) => type === 'aws')));
  const servers: (Moto | Eks)[] = [];
  let terraform: Terraform | undefined;
  const forEach = (title: string, work: (terraform: Terraform, stack: SynthesizedStack) => Promise<string>) =>
    waves.map((wave) => {
      const check = (stack: SynthesizedStack) =>
        results.check(`${title} ${stack.name}`, () => {
          if (!terraform) throw new Skip('AWS is not emulated');
          return work(terraform, stack);
        });
      return results.phase(`${title} ${wave.map(({ part }) => part).join(', ')}`, () => wave.map(check), wave.length);
    });
  return [
    results.check('moto and EKS', async (say) => {
      releasedStack(`${environmentName}-network`);
      const moto = await findMoto(say);
      if ('sentence' in moto) throw new Skip(moto.sentence);
      const aws = await Moto.start(moto, environment.account, join(folderFor('logs'), 'moto.log'));
      useAws(aws.url);
      const eks = await Eks.start(environment);
      servers.push(aws, eks);
      const variables = { ...awsVariables(aws.url), ...s3ControlVariables(aws.url), AWS_ENDPOINT_URL_EKS: eks.url };
      terraform = new Terraform({ ...variables, GOGC: '400' }, folderFor('logs'));
      return undefined;
    }),
    ...forEach('apply the released', async (terraform, stack) => {
      const released = releasedStack(stack.name);
      if (!released) return 'it is new';
      mkdirSync(stack.directory, { recursive: true });
      writeFileSync(join(stack.directory, 'cdk.tf.json'), JSON.stringify(released));
      if (stack.part === 'bootstrap') {
        // It creates the bucket of the other states.
        const local = { terraform: { backend: { local: {} } } };
        writeFileSync(join(stack.directory, 'state_override.tf.json'), JSON.stringify(local));
      }
      await terraform.init(stack);
      await terraform.apply(stack);
      return 'applied';
    }),
    { title: "synthesize today's stacks", task: write },
    ...forEach('update', async (terraform, stack) => {
      await terraform.init(stack);
      const changes = requireNoReplacement(await terraform.plan(stack));
      await terraform.applyPlanned(stack);
      return changes;
    }),
    { title: 'stop moto and EKS', task: () => Promise.all(servers.map((server) => server.stop())) },
  ];
}
