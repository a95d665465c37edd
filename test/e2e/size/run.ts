import { join } from 'node:path';
import type { ListrTask } from 'listr2';
import { podNames } from '../../../constructs/vault-server/names';
import { regionFolder } from '../../../region/namespaces';
import { runProgram } from '../../../synth/run-program';
import { readAutopilot } from '../../../toolkit/clients/autopilot';
import { Servers } from '../../../toolkit/operate/resize/servers';
import { poll } from '../../../toolkit/poll';
import { ChangedCheckout } from '../changed-checkout';
import { deployAndCheck } from '../in-region';
import { untilHealthy, vaultNodes } from '../region/nodes';
import type { RegionRun } from '../region/region-run';
import { whileWriting } from '../region/writer';
import type { Results } from '../results';

runProgram(() => deployAndCheck('size', checks));

/** Changes of a deployed environment, by the commands of docs/operation/changes.md, while a client writes. */
function checks(run: RegionRun, results: Results): ListrTask[] {
  const copy = new ChangedCheckout(join(regionFolder, 'size'));
  const change = (from: string, to: string) => copy.replace('environments/local.ts', from, to);
  /** @param role Of Vault. The operator is logged in already. */
  const command = async (expected: number, role: 'ci-apply' | 'break-glass' | 'operator', ...args: string[]) => {
    await run.connect(run.root.token);
    const token = role === 'operator' ? await run.deployment.logInOperator() : await run.deployment.logInAs(role);
    Object.assign(copy.env, run.deployment.variables, { VAULT_TOKEN: token });
    return copy.run(expected, args[0]!, 'local', ...args.slice(1));
  };
  const apply = (...stacks: string[]) => command(0, 'ci-apply', 'apply', ...stacks, '--yes');
  const resize = () => command(0, 'operator', 'resize', '--yes');
  const refusedThenResized = async () => {
    const text = await command(1, 'ci-apply', 'apply', 'cluster', 'vault-server', '--yes');
    if (!text.includes('npx strongroom resize local')) throw new Error(`the refusal is another one: ${text}`);
    await resize();
  };
  const step = (title: string, nodes: number, work: () => Promise<unknown>) =>
    results.check(title, async () => {
      const written = await whileWriting(run, async () => {
        await work();
        await untilSettled(run, nodes);
      });
      const { failureTolerance } = await readAutopilot(await run.connect(run.root.token));
      return `failure tolerance ${failureTolerance}, ${written}`;
    });

  return [
    step('the volumes grow, and no pod restarts', 3, async () => {
      const pods = () => inVault(run, 'pods', '--selector=component=server', '{.items[*].metadata.uid}');
      const before = await pods();
      change('dataGiB: 1, auditGiB: 1', 'dataGiB: 2, auditGiB: 3');
      await refusedThenResized();
      await apply('vault-server');
      if ((await pods()) !== before) throw new Error('a pod was replaced');
      const df = ['exec', '--namespace=vault', 'vault-1', '--container=vault', '--', 'df', '-k'];
      const sizes = await run.kubectl(...df, '/vault/data', '/vault/audit');
      if (!/ 2097152 [\s\S]* 3145728 /.test(sizes)) throw new Error(`the pod has ${sizes}`);
    }),
    step('3 nodes become 5', 5, async () => {
      change('nodes: 3', 'nodes: 5');
      await apply('cluster', 'vault-server', 'vault');
      await resize();
    }),
    step('5 nodes become 3, although two of these share a zone', 3, async () => {
      await crowdOneZone(run);
      await resize();
      await untilSettled(run, 5);
      change('nodes: 5', 'nodes: 3');
      await refusedThenResized();
      await apply('cluster', 'vault-server');
      // The forwarded port ends with the node of its pod.
      await untilSettled(run, 3);
      await apply('vault');
    }),
    step('Vault gets another instance type', 3, async () => {
      const before = vaultNodes(run);
      change("instanceType: 't3.medium'", "instanceType: 't3.large'");
      await apply('cluster');
      if (vaultNodes(run).some((node) => before.includes(node))) throw new Error('a node was not replaced');
    }),
    step('a tenant is removed', 3, async () => {
      const mounts = run.stack('tenant-kgc').resources('vault_mount');
      await command(0, 'break-glass', 'destroy', 'tenant-kgc', '--yes');
      const { data } = await (await run.connect(run.root.token)).expect('GET', 'sys/mounts');
      const left = mounts.filter(({ config }) => `${config['path']}/` in data);
      if (mounts.length === 0 || left.length > 0) throw new Error(`${left.length} of ${mounts.length} mounts are left`);
    }),
    results.check('after these changes, roll has nothing to restart, and the plans are empty', async () => {
      await command(0, 'operator', 'roll', '--dry-run').then((text) => {
        if (text.includes('Would restart')) throw new Error(text);
      });
      await command(0, 'ci-apply', 'plan', 'cluster', 'vault-server', 'vault');
      return undefined;
    }),
    { title: 'delete the copy of the project', task: () => copy.remove() },
  ];
}

function inVault(run: RegionRun, kind: string, selector: string, path: string): Promise<string> {
  return run.kubectl('get', kind, '--namespace=vault', selector, `--output=jsonpath=${path}`);
}

/** Waits until the voters, the claims and the nodes are those of a new Vault of this size. */
async function untilSettled(run: RegionRun, nodes: number): Promise<void> {
  const pods = podNames(nodes);
  const expected = {
    voters: pods.join(),
    claims: ['audit', 'data'].flatMap((volume) => pods.map((pod) => `${volume}-${pod}`)).join(' '),
    nodes: 3 * Math.ceil(nodes / 3),
  };
  const settled = await poll(
    async () => {
      const { servers, failureTolerance } = await readAutopilot(await run.connect(run.root.token));
      const actual = JSON.stringify({
        voters: servers.map(({ name, voter }) => (voter ? name : 'a non-voter')).join(),
        claims: await inVault(run, 'pvc', '--selector=component=server', '{.items[*].metadata.name}'),
        nodes: vaultNodes(run).length,
      });
      const isSettled = actual === JSON.stringify(expected) && failureTolerance === (nodes - 1) / 2;
      return isSettled ? {} : `Vault has ${actual}, and a failure tolerance of ${failureTolerance}`;
    },
    600,
    3,
  );
  if (typeof settled === 'string') throw new Error(settled);
  await untilHealthy(run);
}

/** A Vault that starts with five pods can have two of its first three in one zone. One that has grown has not. */
async function crowdOneZone(run: RegionRun): Promise<void> {
  const kubectl = {
    run: (...args: readonly string[]) => run.kubectl(...args),
    create: async (object: object) => void (await run.region.kubectl(['create', '-f', '-'], JSON.stringify(object))),
  };
  const servers = new Servers(kubectl, () => {}, 300);
  const { ofPods, all } = await servers.zonesOf(podNames(5));
  const zone = all.find((one) => ofPods.indexOf(one) === ofPods.lastIndexOf(one))!;
  const leader = await run.vaultPod(true);
  const pod = podNames(3).find((name, ordinal) => ofPods[ordinal] !== zone && name !== leader)!;
  const vault = await run.connect(run.root.token);
  await vault.expect('POST', 'sys/storage/raft/remove-peer', { body: { server_id: pod } });
  await servers.move(pod, zone);
}
