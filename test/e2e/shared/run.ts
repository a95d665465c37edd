// Vault in a cluster that its environment did not create. The environment `local` stands for the cluster's owner.

import { local } from '../../../environments/local';
import { Deployment } from '../../../region/deployment';
import { runProgram } from '../../../synth/run-program';
import { synthesize } from '../../../synth/synthesize';
import { findCluster } from '../../../toolkit/clients/kubectl';
import { targetOf } from '../../context';
import { parseEnvironment } from '../../example/project';
import { endInRegion } from '../in-region';
import { Results, type Say, Skip } from '../results';
import { recordOutput } from '../run-folder';
import { becomeProjectOf, guestOf } from './guest';
import { clusterWideObjects, objectionTo, otherTeam, requireSame, rulesOfOthers } from './other-team';

runProgram(async () => {
  recordOutput();
  const results = new Results();
  const check = (title: string, work: (say: Say) => Promise<string | undefined>) =>
    results.run([
      results.check(title, (say) => {
        if (results.failures.length > 0) throw new Skip('an earlier step failed');
        return work(say);
      }),
    ]);
  const owner = parseEnvironment(local);
  const host = new Deployment(owner, []);
  let guest: Deployment | undefined;
  let before: Readonly<Record<'clusterWide' | 'rules', readonly string[]>>;

  await check('create the region', host.steps[0]!.work);
  const { region } = host;
  await check('the owner creates a VPC and a cluster, with the namespace of another team', async (say) => {
    await host.strongroom(say, 'bootstrap', owner.name, '--yes');
    await host.assumeBreakGlass();
    await host.strongroom(say, 'apply', owner.name, 'network', 'cluster', '--yes');
    await region.kubectl(['create', 'namespace', otherTeam]);
    await region.kubectl(['wait', 'serviceaccount/default', '-n', otherTeam, '--for=create', '--timeout=120s']);
    before = { clusterWide: await clusterWideObjects(region), rules: await rulesOfOthers(region) };
    return undefined;
  });
  await check('a second environment names them, and has no stack for either', async () => {
    const input = await guestOf(owner);
    const environment = parseEnvironment(input);
    const { stacks } = synthesize({ environments: [environment] });
    const parts = stacks.map(({ part }) => part);
    if (parts.includes('network') || parts.includes('cluster')) throw new Error(`it has ${parts.join(', ')}`);
    becomeProjectOf(input);
    guest = new Deployment(environment, stacks);
    guest.region = region;
    return parts.join(', ');
  });
  // They end with a write of secrets, and a pod that reads one.
  for (const { title, work } of guest?.steps.slice(1) ?? []) await check(title, work);

  await check('a pod that breaks our rules is refused in our namespace', async () => {
    const objection = await objectionTo(region, 'kgc');
    if (!objection?.includes('tolerate dedicated=vault')) throw new Error(objection ?? 'it is admitted');
    return undefined;
  });
  await check('the same pod is admitted without a warning for the other team, and in default', async () => {
    for (const namespace of [otherTeam, 'default']) {
      const objection = await objectionTo(region, namespace);
      if (objection) throw new Error(`${namespace}: ${objection}`);
    }
    return undefined;
  });
  await check('namespaces of others have the same policies, quotas and bindings', async () =>
    requireSame(before.rules, await rulesOfOthers(region)),
  );
  await check('destroy: the environment is deleted', (say) => guest!.strongroom(say, 'destroy', 'guest', '--yes'));
  await check('destroy: the cluster stays, with what it had before', async () => {
    if ((await findCluster(targetOf(owner)))?.status !== 'ACTIVE') throw new Error('the cluster is gone');
    return requireSame(before.clusterWide, await clusterWideObjects(region));
  });
  endInRegion('shared', results);
});
