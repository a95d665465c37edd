import { restoreAfterEach } from './conditions';
import { sampleOf, sampleSize } from './sample';

restoreAfterEach();

const letters = [...'abcdefgh'];

function sampled(seed: string, cases = letters) {
  process.env['STRONGROOM_SAMPLE'] = seed;
  const printed: string[] = [];
  jest.spyOn(console, 'error').mockImplementation((line) => printed.push(line));
  return { chosen: sampleOf('letters', cases, 3), rounds: sampleSize('rounds', 3, 1), printed };
}

test.each(['', 'all'])('with the seed %j, all cases run', (seed) => {
  expect(sampled(seed)).toEqual({ chosen: letters, rounds: 3, printed: [] });
});

test('a sample prints its seed and what it leaves out', () => {
  const { chosen, rounds, printed } = sampled('4f2a');
  const others = letters.filter((letter) => !chosen.includes(letter));
  expect([chosen.length, rounds]).toEqual([3, 1]);
  expect(printed).toEqual([
    `SAMPLE 4f2a: 3 of 8 letters. Left out: ${others.join(', ')}`,
    'SAMPLE 4f2a: 1 of 3 rounds',
  ]);
});

test('a seed always chooses the same cases, and keeps their order', () => {
  expect(sampled('4f2a', letters.toReversed()).chosen).toEqual(sampled('4f2a').chosen.toReversed());
});

test('other seeds reach every case', () => {
  const reached = Array.from({ length: 20 }, (_, seed) => sampled(String(seed)).chosen);
  expect(new Set(reached.flat())).toEqual(new Set(letters));
});
