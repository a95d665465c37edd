import { get } from 'node:https';
import { type Drill, repeated } from './drill';
import { firstWrite } from './traffic';
import { until } from './until';
import type { World } from './world';

/** Enough for the nodes to read it, little enough to wait for its end. */
const GOOD_SECONDS = 3;

export const certificateExpired: Drill = {
  name: 'certificate-expired',
  steps:
    'Let all nodes load a listener certificate that expires at once (SIGHUP). Then let them load a valid one. Three times.',
  expected:
    'Clients reject the expired certificate. The cluster does not change. With the valid certificate, everything works, and the leader is the same.',
  async run(world) {
    const before = await world.nodes.leader();
    const seconds = await repeated(() => expire(world));
    await world.untilWhole();
    const after = await world.nodes.leader();
    if (after !== before) throw new Error(`${before.name} led before, and now ${after.name}`);
    return {
      happened: `No client connected to any node (CERT_HAS_EXPIRED). ${after.name} was the leader all the time.`,
      figures: [{ what: 'certificate renewed → first write', seconds }],
    };
  },
};

/** @returns how long the good one takes to be used. */
async function expire(world: World): Promise<number> {
  const reload = async (goodSeconds?: number) => {
    world.authority.issue(world.tlsFolder, goodSeconds);
    for (const node of world.nodes.all) node.signal('SIGHUP');
  };
  try {
    await reload(GOOD_SECONDS);
    for (const { address } of world.nodes.all) {
      await until(async () => {
        const refusal = await connect(address, world.authority.pem);
        return refusal === 'CERT_HAS_EXPIRED'
          ? {}
          : `${address} has an expired certificate, and a client reports '${refusal}'`;
      }, 20);
    }
  } finally {
    await reload();
  }
  return firstWrite(world.clients(), Date.now());
}

/** Opens a new connection: one that is open keeps the certificate that it began with. @returns the code of the error. */
function connect(address: string, ca: string): Promise<string> {
  return new Promise((resolve) => {
    get(`${address}/v1/sys/health`, { ca, agent: false }, (response) => {
      response.resume();
      resolve('no error');
    }).once('error', ({ code }: NodeJS.ErrnoException) => resolve(String(code)));
  });
}
