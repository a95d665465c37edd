import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'node:tls';
import type { ListrTask } from 'listr2';
import { type RaftNode, rollingRestart } from '../../toolkit/operate/roll/rolling-restart';
import type { VaultNode, VaultNodes } from '../servers/vault-nodes';
import type { AccountRun } from './account-run';
import { Load, type LoadReport } from './load';
import type { Results } from './results';

const MOUNT = 'e2e-roll';

/** A roll stops at an unhealthy node, and certificates are renewed under load. Needs three initialized nodes. */
export function rolling(run: AccountRun, results: Results): ListrTask[] {
  return [
    results.check('roll: one node that is away stops it before anything is touched', () => refuse(run)),
    results.check('roll: it stops at a node that does not come back, and goes on once that is well', () => goOn(run)),
    results.check('certificate: SIGHUP serves the new one from every node, and the leader stays', () => reload(run)),
  ];
}

async function refuse(run: AccountRun): Promise<string> {
  const { cluster } = await ready(run);
  const leader = await run.nodes.leader();
  const away = run.nodes.all.find((node) => node !== leader)!;
  await away.stop();
  try {
    return await refusal(
      rollingRestart({ ...cluster, takeSnapshot: () => snapshot(run), log: () => {}, timeoutSeconds: 3 }),
      'Nothing was restarted',
    );
  } finally {
    await away.start();
    await away.untilUnsealed();
  }
}

/** The node that does not come back is one that is stopped right after its restart. */
async function goOn(run: AccountRun): Promise<string> {
  const { root, cluster } = await ready(run);
  const leader = await run.nodes.leader();
  const fails = run.nodes.all.find((node) => node !== leader)!;
  const nodes = cluster.nodes.map((node) => (node.name === fails.name ? failing(node, fails) : node));
  const props = { ...cluster, nodes, takeSnapshot: () => snapshot(run), log: () => {} };
  const stopped = await refusal(rollingRestart({ ...props, timeoutSeconds: 3 }), `Stopped at ${fails.name}`);
  const stays = await run.nodes.leader();
  if (stays !== leader) throw new Error(`the leader was touched: ${stays.name} leads now`);
  await fails.start();
  await fails.untilUnsealed();
  await run.nodes.untilOneMayFail(root.token);
  const restarted = await rollingRestart(props);
  if (restarted.includes(fails.name)) throw new Error(`${fails.name} was restarted a second time`);
  return `${stopped.split('. ')[0]}; then ${restarted.join(', ')}`;
}

function failing(node: RaftNode, process: VaultNode): RaftNode {
  return {
    name: node.name,
    isCurrent: () => node.isCurrent(),
    client: () => node.client(),
    restart: async () => {
      await node.restart();
      await process.stop();
    },
  };
}

async function reload(run: AccountRun): Promise<string> {
  const { root } = await ready(run);
  const { nodes } = run;
  const before = await lead(nodes, root.token);
  const load = await begin(run);
  const old = await served(nodes);
  run.authority.issue(run.tlsFolder);
  for (const node of nodes.all) node.signal('SIGHUP');
  await until(async () => (await served(nodes)).every((print) => !old.includes(print)));
  const report = await load.stop();
  const after = await lead(nodes, root.token);
  if (after !== before) throw new Error(`the lead changed: ${before}, then ${after}`);
  return `${nodes.all.length} nodes, ${await describe(load, report)}`;
}

/** Which certificate each node shows. */
async function served(nodes: VaultNodes): Promise<readonly string[]> {
  return Promise.all(
    nodes.all.map(
      ({ port }) =>
        new Promise<string>((resolve, reject) => {
          const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false }, () => {
            resolve(socket.getPeerCertificate().fingerprint256);
            socket.destroy();
          }).once('error', reject);
        }),
    ),
  );
}

/** Who leads, and since when. */
async function lead(nodes: VaultNodes, token: string): Promise<string> {
  const leader = await nodes.leader();
  const { active_time } = await leader.client.expect('GET', 'sys/leader', { token });
  return `${leader.name} since ${active_time}`;
}

async function ready(run: AccountRun) {
  const { root } = run;
  await run.nodes.untilOneMayFail(root.token);
  const nodes = run.nodes.toRoll(root.token);
  const { version } = await (await nodes[0]!.client()).health();
  return { root, cluster: { nodes, version } };
}

async function begin(run: AccountRun): Promise<Load> {
  const { root } = run;
  const mounts: object = await root.read('sys/mounts');
  if (!(`${MOUNT}/` in mounts)) await root.write(`sys/mounts/${MOUNT}`, { type: 'kv' });
  const load = new Load(
    run.nodes.all.map((node) => node.as(root.token)),
    MOUNT,
  );
  await sleep(500);
  return load;
}

async function snapshot(run: AccountRun): Promise<string> {
  const client = await run.nodes.leaderAs(run.root.token);
  const archive = await client.transfer('GET', 'sys/storage/raft/snapshot');
  return `${archive.length} bytes`;
}

/** @throws Error where the load lost anything, or more than one request in a thousand failed. */
async function describe(load: Load, { written, read, retried, failed, slowestMs }: LoadReport): Promise<string> {
  await load.readBack();
  if (failed > (written + read) / 1000) throw new Error(`${failed} of ${written + read} requests failed`);
  return `${written} writes acknowledged and found again, ${retried} tries repeated, ${failed} requests failed, slowest ${slowestMs} ms`;
}

/** @returns what was said. @throws Error unless it fails with `beginning`. */
async function refusal(work: Promise<unknown>, beginning: string): Promise<string> {
  const message = await work.then(
    () => 'nothing',
    (error: Error) => error.message,
  );
  if (!message.startsWith(beginning)) throw new Error(`it should say '${beginning}…', and says: ${message}`);
  return message;
}

async function until(so: () => Promise<boolean>, seconds = 10): Promise<void> {
  const deadline = Date.now() + seconds * 1000;
  while (!(await so())) {
    if (Date.now() > deadline) throw new Error(`it is not so after ${seconds} s`);
    await sleep(100);
  }
}
