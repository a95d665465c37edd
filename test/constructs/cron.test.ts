import { isCron, longestInterval } from '../../constructs/cron';

test.each([
  ['0 1 * * *', 24],
  ['30 * * * *', 1],
  ['0 */6 * * *', 6],
  ['0 */5 * * *', 5],
  ['0 1,13 * * *', 12],
  ['0 1,9 * * *', 16],
  ['0 1 * * 0', 168],
  ['0 1 * * 1,2,3,4,5', 72],
])('with the schedule %s, at most %d hours are between two snapshots', (schedule, hours) => {
  expect(longestInterval(schedule)).toBe(hours);
});

// General cron libraries differ from Vault and Kubernetes in both lists.
test.each(['0 0-6,6-12 * * *', '*/15,30 * * * *', '0 1 * JAN mon-fri,fri', '0 1 30 2 1'])(
  '%s is a schedule',
  (text) => {
    expect(isCron(text)).toBe(true);
  },
);

test.each(['0 1 * * 7', '0 0 1 * * *', '0 1 L * *', '0 1 * * 1#2', 'H 1 * * *', '0 1 30 2 *'])(
  '%s is refused',
  (text) => {
    expect(isCron(text)).toBe(false);
  },
);
