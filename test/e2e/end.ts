import type { ListrTask } from 'listr2';
import type { Environment } from '../../config/environment';
import { portsInUse } from '../servers/port';
import type { AccountRun } from './account-run';
import { resourcesInState, strongroom } from './commands';
import type { Results } from './results';

/** `strongroom destroy` of the account. Vault stops first, because it needs its key until then. */
export function endPlatform(run: AccountRun, results: Results): ListrTask[] {
  const destroy = (onLine?: (line: string) => void) =>
    strongroom(run, ['destroy', run.environment.name, '--yes'], onLine);
  let unknown: readonly string[] = [];
  return [
    { title: 'stop Vault', task: () => run.vault?.stop() },
    results.check('destroy: the stacks are deleted, and the bucket with their states after them', async (say) => {
      await run.terraform();
      unknown = await inNoState(run);
      const { code, text } = await destroy(say);
      if (code !== 0) throw new Error(`it failed with ${code}: ${text.slice(-2000)}`);
      return undefined;
    }),
    results.check('destroy: AWS keeps only what was announced, keys that wait for their deletion', async () => {
      return onlyKeysLeft(run.aws!.url, run.environment, unknown);
    }),
    results.check('destroy: a second run finds nothing', async () => {
      const { code, text } = await destroy();
      if (code !== 0 || !text.includes('nothing to destroy')) throw new Error(`it answered ${code}: ${text}`);
      return undefined;
    }),
    results.check('nothing that the run started still listens', async () => {
      await run.stop();
      const ports = await portsInUse();
      if (ports.length > 0) throw new Error(`something listens on ${ports.join(', ')}`);
      return undefined;
    }),
  ];
}

/** @param url Of AWS. @param unknown ARNs that no state had. @throws Error if the environment has more than its keys. */
export async function onlyKeysLeft(
  url: string,
  environment: Environment,
  unknown: readonly string[] = [],
): Promise<string> {
  const left = await taggedResources(url, environment);
  // A NAT gateway is listed for an hour after its deletion.
  const others = left.filter((arn) => !/:key\/|:natgateway\//.test(arn) && !unknown.includes(arn));
  if (others.length > 0) throw new Error(`AWS has ${others.join(', ')}`);
  return `${left.filter((arn) => arn.includes(':key/')).length} keys`;
}

/** ARNs of what an interrupted apply has created without a record in its state. */
async function inNoState(run: AccountRun): Promise<readonly string[]> {
  const states = JSON.stringify(await Promise.all(run.awsStacks.map((stack) => resourcesInState(run, stack))));
  return (await taggedResources(run.aws!.url, run.environment)).filter(
    (arn) => !states.includes(arn.split(/[:/]/).at(-1)!),
  );
}

/** ARNs of everything in the account that has the tag of the environment. */
async function taggedResources(url: string, environment: Environment): Promise<readonly string[]> {
  const credential = `emulated/20260101/${environment.region}/tagging/aws4_request`;
  const answer = await fetch(url, {
    method: 'POST',
    headers: {
      authorization: `AWS4-HMAC-SHA256 Credential=${credential}, SignedHeaders=host, Signature=0`,
      'content-type': 'application/x-amz-json-1.1',
      'x-amz-target': 'ResourceGroupsTaggingAPI_20170126.GetResources',
    },
    body: JSON.stringify({ TagFilters: [{ Key: 'environment', Values: [environment.name] }] }),
  });
  const tagged = (await answer.json()) as {
    readonly ResourceTagMappingList: readonly { readonly ResourceARN: string }[];
  };
  return tagged.ResourceTagMappingList.map(({ ResourceARN }) => ResourceARN);
}
