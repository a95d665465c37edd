import { healthAfterRestart } from '../../toolkit/operate/roll/rolling-restart';
import { type Drill, repeated } from './drill';
import { describeLoad, underLoad } from './traffic';
import { until } from './until';

export const dataLost: Drill = {
  name: 'data-lost',
  steps: 'Kill a standby, delete its data directory, and restart it, under load. Three times.',
  expected: 'It rejoins and unseals by itself, and copies all data from the leader. Nobody has to remove a peer.',
  async run(world) {
    const { result, load } = await underLoad(world, () =>
      repeated(async () => {
        const [lost] = await world.standbys();
        await world.loseData(lost!);
        const start = Date.now();
        await lost!.start();
        const { nodes } = world.cluster();
        await until(() => healthAfterRestart(nodes, nodes.find(({ name }) => name === lost!.name)!));
        return { name: lost!.name, seconds: (Date.now() - start) / 1000 };
      }),
    );
    return {
      happened: `${result.map(({ name }) => name).join(', ')} could vote again, with all entries of the leader. ${describeLoad(load)}`,
      figures: [{ what: 'started without data → can vote', seconds: result.map(({ seconds }) => seconds) }],
    };
  },
};
