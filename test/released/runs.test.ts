import { parseEntries } from '../../scripts/api/entry';
import { runProgram } from '../cli/run-program';
import { commitsWith, readList } from './lists';
import { commands, inputs, outcomeOf, startSurroundings } from './runs';

const released = commitsWith('runs.txt').flatMap((commit) => parseEntries(readList(`${commit}/runs.txt`)));

let surroundings: Awaited<ReturnType<typeof startSurroundings>>;
beforeAll(async () => {
  surroundings = await startSurroundings();
});
afterAll(() => surroundings.stop());

test.each(commands)('strongroom %s has the exit code and the JSON fields of every release', async (command) => {
  const result = await runProgram(surroundings.argumentsOf(command), surroundings.variables, inputs[command]);
  const now = outcomeOf(command, result).children.map(({ name }) => name);
  const before = released
    .filter(({ name }) => name === command)
    .flatMap(({ children }) => children.map(({ name }) => name));
  expect(before).not.toEqual([]);
  expect(before.filter((line) => !now.includes(line))).toEqual([]);
});
