// The test of changes. test/README.md describes it.

import { resolve } from 'node:path';
import { Command, Option } from 'commander';
import type { ListrTask } from 'listr2';
import { runProgram } from '../../synth/run-program';
import { Results, type Say, Skip } from '../e2e/results';
import { sampleOf } from '../sample';
import { lifeOfAuthority } from './authority';
import { applyExample, exampleFiles } from './examples';
import { type Generation, generated } from './generator';
import { Journey } from './journey';
import { keyVersions } from './key-versions';
import { Lab } from './lab/lab';
import { type Lane, rowsOf, sampledRows } from './lanes';
import { table } from './table/table';

interface Options {
  readonly only?: readonly string[];
  readonly seed: number;
  readonly folder: string;
  readonly minutes?: number;
}

const parts = ['generator', 'authority', 'key-versions', 'examples'];

runProgram(async () => {
  const { only, seed, minutes, folder } = new Command('changes')
    .description('change programs on a real Vault, and compare it with a new one')
    .addOption(
      new Option('--only <part...>', 'run only these').choices([...parts, ...table.map(({ construct }) => construct)]),
    )
    .option('--seed <number>', 'seed of the generator', Number, 1)
    .option('--minutes <number>', 'run only the generator, and begin new sequences for this long', Number)
    .option('--folder <path>', 'write logs and states to <path>/changes', '.strongroom')
    .parse()
    .opts<Options>();
  const wants = (part: string) => minutes === undefined && (!only || only.includes(part));
  const results = new Results();
  const lab = new Lab(resolve(folder, 'changes'));
  const counts = { converged: 0, refused: 0, failed: 0 };
  const journeys: Journey[] = [];
  let isUp = false;
  const step = (title: string, work: (say: Say) => Promise<string | undefined>) =>
    results.check(title, (say) => (isUp ? work(say) : Promise.reject(new Skip('the servers did not start'))));
  const possible = () => table.filter(({ needs }) => !lab.databases.missing.has(needs ?? ''));
  const random = (size: Generation) => generated(possible(), lab.at, size);

  async function travel(lanes: readonly Omit<Lane, 'id'>[], say: Say): Promise<string> {
    const journey = new Journey(
      lab,
      lanes.map((lane, index) => ({ ...lane, id: `r${index}x` })),
    );
    journeys.push(journey);
    await journey.run(say);
    if (journey.faults.length > 0) throw new Error(journey.faults.join('\n'));
    return `${lanes.length} constructs`;
  }

  /** One check for each lane, and for each construct that this machine cannot apply. */
  const verdicts = (): ListrTask[] => [
    ...journeys.flatMap(({ reports, isComplete }) =>
      [...reports]
        .filter(([, { faults }]) => isComplete || faults.length > 0)
        .map(([{ title }, { converged, refused, faults }]) =>
          results.check(title, () => {
            if (faults.length > 0) {
              counts.failed++;
              throw new Error(faults.join('\n'));
            }
            counts.converged += converged.length;
            counts.refused += refused.length;
            return `${converged.length} converged${refused.length > 0 ? `; refused: ${refused.join(', ')}` : ''}`;
          }),
        ),
    ),
    ...table
      .filter((subject) => isUp && wants(subject.construct) && !possible().includes(subject))
      .flatMap(rowsOf)
      .map(({ title, subject: { needs } }) =>
        results.check(title, () => {
          throw new Skip(`${title} needs ${needs}: ${lab.databases.missing.get(needs!)}`);
        }),
      ),
  ];

  const tasks = [
    results.check('start the databases, and install the provider', async () => {
      await lab.start();
      isUp = true;
      return [...lab.databases.servers.keys()].join(', ');
    }),
  ];
  if (minutes !== undefined) {
    tasks.push(
      step(`apply random edits, from seed ${seed}`, async (say) => {
        const end = Date.now() + minutes * 60_000;
        let next = seed;
        do await travel(random({ seed: next++, lanes: 50, edits: 5 }), say);
        while (Date.now() < end);
        return `up to seed ${next - 1}`;
      }),
    );
  } else if (wants('generator') || table.some(({ construct }) => wants(construct))) {
    const rows = () => sampledRows(possible().filter(({ construct }) => wants(construct)));
    const more = () => (wants('generator') ? random({ seed, lanes: 20, edits: 4 }) : []);
    tasks.push(step(`apply the table, and random edits of seed ${seed}`, (say) => travel([...rows(), ...more()], say)));
  }
  if (tasks.length > 1) tasks.push(results.phase('changes', verdicts));
  for (const [part, title, story] of [
    ['authority', 'add a generation of an authority, switch to it, retire and delete the old one', lifeOfAuthority],
    ['key-versions', 'raise and lower the oldest version of a key', keyVersions],
  ] as const) {
    const tell = async (say: Say) => {
      const { converged, refused } = await lab.withVault(part, (deployment) => story(deployment, say));
      counts.converged += converged;
      counts.refused += refused;
      return `${converged} converged, ${refused} refused`;
    };
    if (wants(part)) tasks.push(step(title, tell));
  }
  // Side by side, because a new Vault waits for its election.
  const examples = () => sampleOf('examples', exampleFiles, 4).map((file) => step(file, () => applyExample(lab, file)));
  if (wants('examples')) tasks.push(results.phase('apply each example to a new Vault', examples, 3));
  try {
    await results.run(tasks);
  } finally {
    await lab.stop();
  }
  const { converged, refused, failed } = counts;
  console.log(
    `\n${converged + refused + failed} changes tried: ${converged} converged, ${refused} refused, ${failed} failed`,
  );
  results.end();
});
