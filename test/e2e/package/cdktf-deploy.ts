// An administrator bootstraps an emulated account. Then a job of CI deploys with `cdktf`, without a terminal, as the manual shows.

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { DescribeClusterCommand, EKSClient } from '@aws-sdk/client-eks';
import type { ListrTask } from 'listr2';
import { Eks } from '../../../region/eks';
import { findMoto } from '../../../region/tools';
import { nameOf } from '../../../stacks/names';
import { stacksIn } from '../../../synth/written-stacks';
import { findTerraform } from '../../../toolkit/toolchain/terraform-tool';
import { awsAccess } from '../../context';
import { awsVariables, Moto, s3ControlVariables, useAws } from '../../servers/moto';
import { missingFor } from '../missing';
import { type Results, Skip } from '../results';
import { runFolder } from '../run-folder';
import { acme } from './company';
import type { Folder } from './folder';

const { env: name, account, region } = acme;
const environment = { name, account, region };
/** Stacks that need no provider but the one for AWS. `cdktf` ignores their order when it ignores the missing stack `bootstrap`. */
const waves = [['network', 'seal', 'snapshots'], ['cluster']].map((parts) => parts.map((part) => `${name}-${part}`));
/** With OpenTofu, cdktf does not recognize the lock file, and would ask the registry even where a mirror is configured. */
const options = '--skip-provider-lock --no-color';
const diff = `npx strongroom ci login ${name} plan -- cdktf diff ${name}-seal ${options}`;
const deploy = waves
  .map(
    (stacks) =>
      `npx strongroom ci login ${name} apply -- cdktf deploy ${stacks.join(' ')} --auto-approve --ignore-missing-stack-dependencies ${options}`,
  )
  .join('\n');

export function deployWithCdktf(results: Results, project: Folder): ListrTask[] {
  const servers: (Moto | Eks)[] = [];
  const inAccount = (title: string, work: () => Promise<string | undefined>) =>
    results.check(title, () => {
      if (servers.length === 0) throw new Skip('AWS is not emulated');
      return work();
    });
  return [
    results.check('an emulator has the account of the company', async (say) => {
      const [terraform, moto] = [await findTerraform(), await findMoto(say)];
      if ('sentence' in terraform) throw new Skip(terraform.sentence);
      if ('sentence' in moto) throw new Skip(moto.sentence);
      const network = stacksIn(join(project.path, 'cdktf.out')).find(({ part }) => part === 'network')!;
      const missing = await missingFor(network, join(runFolder, 'providers'));
      if (missing) throw new Skip(missing);
      const aws = await Moto.start(moto, account, join(runFolder, 'package-moto.log'));
      useAws(aws.url);
      const eks = await Eks.start(environment);
      servers.push(aws, eks);
      process.env['AWS_ENDPOINT_URL_EKS'] = eks.url;
      for (const variable of Object.keys(project.env)) if (/^(AWS|VAULT)_/.test(variable)) delete project.env[variable];
      // These stacks do not need Vault, and nothing listens at this address.
      Object.assign(project.env, awsVariables(aws.url), s3ControlVariables(aws.url), {
        AWS_ENDPOINT_URL_EKS: eks.url,
        VAULT_ADDR: 'https://127.0.0.1:1',
      });
      return undefined;
    }),
    inAccount('bootstrap', async () =>
      (await project.run(`npx strongroom bootstrap ${name} --yes`)).split('\n').at(-1),
    ),
    inAccount('a finding of a guardrail stops cdktf deploy before Terraform starts', async () => {
      const key = "new (require('@cdktf/provider-aws/lib/kms-key').KmsKey)(stack('seal'), 'unrotated')";
      project.replace('strongroom.config.ts', 'defineConfig({', `defineConfig({ extend: ({ stack }) => ${key},`);
      const output = await project.run(deploy, 1).finally(() => project.run('git checkout -q strongroom.config.ts'));
      assert.match(output, new RegExp(`SR-KMS-01 ${name}-seal/unrotated`));
      assert.equal(existsSync(join(project.path, `cdktf.out/stacks/${name}-seal/.terraform`)), false);
      return undefined;
    }),
    inAccount('cdktf diff shows what would be created', async () => {
      assert.match(await project.run(diff), /Plan: [1-9]\d* to add, 0 to change, 0 to destroy/);
      return undefined;
    }),
    inAccount('cdktf deploy --auto-approve creates the stacks of AWS', async () => {
      const applied = (await project.run(deploy)).match(/Apply complete! Resources: [1-9]\d* added/g);
      assert.equal(applied?.length, waves.flat().length);
      const request = new DescribeClusterCommand({ name: nameOf(environment) });
      return (await new EKSClient(awsAccess(environment)).send(request)).cluster!.arn;
    }),
    inAccount('a second cdktf diff is empty', async () => {
      const output = await project.run(diff).finally(() => Promise.all(servers.map((server) => server.stop())));
      assert.match(output, /No changes\./);
      return undefined;
    }),
  ];
}
