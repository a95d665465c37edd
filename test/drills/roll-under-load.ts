import { rollingRestart } from '../../toolkit/operate/roll/rolling-restart';
import { openSnapshot } from '../../toolkit/operate/snapshot/archive';
import type { Say } from '../e2e/results';
import { type Drill, repeated } from './drill';
import { describeLoad, underLoad } from './traffic';
import type { World } from './world';

export const rollUnderLoad: Drill = {
  name: 'roll',
  steps:
    'Run the steps of strongroom roll under load: restart the standbys, let the leader step down, then restart it. Three times.',
  expected: 'No request fails after retries, and no acknowledged write is lost.',
  async run(world, say) {
    const { result, load } = await underLoad(world, () => repeated(() => rollOnce(world, say)));
    const order = result.map(({ restarted }) => restarted.join(', ')).join('; ');
    return {
      happened: `Order of restarts: ${order}. ${load.failed} of ${load.written + load.read} requests failed (our aim: 0.1 % at most). ${describeLoad(load)}`,
      figures: [
        {
          what: 'three nodes restarted',
          seconds: result.map(({ seconds }) => seconds),
          claims: [{ by: 'our aim', seconds: 30 }],
        },
      ],
    };
  },
};

async function rollOnce(world: World, say: Say) {
  await world.untilWhole();
  const takeSnapshot = async () => {
    const archive = await (await world.vault()).transfer('GET', 'sys/storage/raft/snapshot');
    return `index ${(await openSnapshot(archive)).index}`;
  };
  const leader = await world.nodes.leader();
  const start = Date.now();
  const restarted = await rollingRestart({ ...world.cluster(), takeSnapshot, log: say, timeoutSeconds: 60 });
  const seconds = (Date.now() - start) / 1000;
  if (restarted.length !== world.nodes.all.length) throw new Error(`only ${restarted.join()} were restarted`);
  if (restarted.at(-1) !== leader.name) throw new Error(`${leader.name} led, and was not the last: ${restarted}`);
  return { restarted, seconds };
}
