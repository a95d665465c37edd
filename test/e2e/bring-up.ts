import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DescribeKeyCommand, KMSClient } from '@aws-sdk/client-kms';
import type { ListrTask } from 'listr2';
import { Eks } from '../../region/eks';
import { findMoto, findVault } from '../../region/tools';
import { unsealKeyAlias } from '../../stacks/names';
import { steps as ceremonySteps, holdCeremony } from '../../toolkit/deploy/init/ceremony';
import { RecordFile } from '../../toolkit/deploy/init/record';
import { ShareStore } from '../../toolkit/deploy/init/share-store';
import { findTerraform } from '../../toolkit/toolchain/terraform-tool';
import { awsAccess } from '../context';
import { sampleOf } from '../sample';
import { Moto, s3ControlVariables, useAws } from '../servers/moto';
import { readVault } from '../servers/vault-config';
import { VaultNodes } from '../servers/vault-nodes';
import type { AccountRun } from './account-run';
import { strongroom } from './commands';
import { makeHolders } from './holders';
import { type Results, type Say, Skip } from './results';

export function findTools(run: AccountRun, results: Results): ListrTask[] {
  const finders = { terraform: findTerraform, vault: findVault, moto: findMoto };
  return Object.entries(finders).map(([name, find]) =>
    results.check(name, async (say) => {
      run.tools.set(name, await find(say));
      const { version, from } = run.tool(name);
      return `${version} from ${from}`;
    }),
  );
}

export function startServers(run: AccountRun, results: Results): ListrTask[] {
  return [
    results.check('moto and EKS', async () => {
      run.tool('terraform');
      run.aws = await Moto.start(run.tool('moto'), run.environment.account, join(run.logFolder, 'moto.log'));
      useAws(run.aws.url);
      Object.assign(process.env, s3ControlVariables(run.aws.url));
      run.eks = await Eks.start(run.environment);
      process.env['AWS_ENDPOINT_URL_EKS'] = run.eks.url;
      return undefined;
    }),
  ];
}

export function startVault(run: AccountRun, results: Results): ListrTask[] {
  const { authority, environment, folder, logFolder, tlsFolder } = run;
  return [
    results.check('the nodes of Vault start from the configuration of its release', async () => {
      const vault = run.tool('vault');
      if (!run.applied.has(run.stack('seal'))) throw new Skip('there is no key to unseal Vault');
      const { region, name } = environment;
      const key = new DescribeKeyCommand({ KeyId: `alias/${unsealKeyAlias(name)}` });
      const { KeyMetadata } = await new KMSClient(awsAccess(environment)).send(key);
      const release = readVault(run.stack('vault-server'), KeyMetadata!.Arn!);
      authority.names = release.certificate;
      authority.issue(tlsFolder);
      const aws = run.aws!.url;
      const props = { vault, release, folder: join(folder, 'vault'), logFolder, tlsFolder, region, aws };
      run.vault = await VaultNodes.start(props);
      return run.nodes.all.map(({ address }) => address).join(', ');
    }),
    results.check('init ceremony, with generated keys', (say) => initialize(run, say)),
    results.check('recovery verify: every holder can decrypt their share, and not with the key of another one', () =>
      verify(run),
    ),
    results.check('all nodes unseal by themselves and one leads', async () => {
      await Promise.all(run.nodes.all.map((node) => node.untilUnsealed()));
      await run.nodes.leader();
      return (await run.nodes.describe()).join(', ');
    }),
  ];
}

/** Holds the init ceremony. Without the stack `vault`, which has the login of CI, no login can be tested. */
async function initialize(run: AccountRun, say: Say): Promise<string> {
  const { environment, folder, nodes } = run;
  const { holders, threshold } = environment.recovery!;
  const keys = await makeHolders(Object.keys(holders));
  run.privateKeys = new Map(keys.map(({ holder, privateKey }) => [holder.name, privateKey]));
  const { shares = [] } = await holdCeremony({
    environment: environment.name,
    vault: nodes.all[0]!.client,
    holders: keys.map(({ holder }) => holder),
    threshold,
    store: new ShareStore(awsAccess(environment)),
    record: new RecordFile(join(folder, 'ceremony.json')),
    onStep: (step) => say(ceremonySteps[step]),
    configure: async (rootToken) => {
      run.secrets.push(rootToken);
    },
    proveLogin: async () => ({ unproven: 'nothing inside Vault is applied here' }),
  });
  return `${shares.length} recovery shares, ${threshold} are needed; root is revoked`;
}

async function verify(run: AccountRun): Promise<string> {
  const fileOf = (holder: string) => join(run.folder, `${holder}.asc`);
  for (const [holder, key] of run.privateKeys) writeFileSync(fileOf(holder), key, { mode: 0o600 });
  const holders = [...run.privateKeys.keys()];
  const decrypts = async (holder: string, key: string) => {
    const args = ['recovery', 'verify', run.environment.name, '--holder', holder, '--key', fileOf(key)];
    return (await strongroom(run, args)).code === 0;
  };
  const verifying = sampleOf('holders who verify their share', holders, 1);
  for (const holder of verifying) {
    if (!(await decrypts(holder, holder))) throw new Error(`${holder} cannot decrypt their share`);
  }
  const [one, other] = holders as [string, string];
  if (await decrypts(one, other)) throw new Error(`${other} can decrypt the share of ${one}`);
  return verifying.join(', ');
}
