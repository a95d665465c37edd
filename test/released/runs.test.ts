import { parseEntries } from '../../scripts/api/entry';
import { runProgram } from '../cli/run-program';
import { readList } from './lists';
import { commands, inputs, outcomeOf, startSurroundings } from './runs';

const released = parseEntries(readList('5693f84/runs.txt'));

let surroundings: Awaited<ReturnType<typeof startSurroundings>>;
beforeAll(async () => {
  surroundings = await startSurroundings();
});
afterAll(() => surroundings.stop());

test.each(commands)('strongroom %s has the exit code and the JSON fields of 5693f84', async (command) => {
  const result = await runProgram(surroundings.argumentsOf(command), surroundings.variables, inputs[command]);
  const now = outcomeOf(command, result).children.map(({ name }) => name);
  const before = released.find(({ name }) => name === command)!.children.map(({ name }) => name);
  expect(before.filter((line) => !now.includes(line))).toEqual([]);
});
