import { prod } from '../../environments/prod';
import { staging } from '../../environments/staging';
import { loadEnvironments } from '../example/project';

const load = (input: object, snapshots: object) => () => loadEnvironments([{ ...input, snapshots }])[0]!.snapshots;

test('by default, a snapshot is taken every night and kept for 30 days', () => {
  expect(load(staging, {})()).toEqual({ schedule: '0 1 * * *', retentionDays: 30 });
});

test('in prod, a snapshot is taken every hour, and those of Sundays are kept for twelve weeks', () => {
  expect(loadEnvironments([prod])[0]!.snapshots).toEqual({
    schedule: '0 * * * *',
    retentionDays: 35,
    weeklyRetentionDays: 84,
  });
});

test.each(['*/5 * * * *', '0 1 1 * *', '60 1 * * *', '0 24 * * *', '0 */24 * * *', 'daily', '0 1 * * 7'])(
  '%s is not a schedule',
  (schedule) => {
    expect(load(staging, { schedule })).toThrow(
      `staging: snapshots.schedule: '${schedule}' is not a schedule for snapshots.`,
    );
  },
);

test.each(['30 */6 * * *', '0 1,13 * * *', '0 3 * * 0'])('%s is a schedule', (schedule) => {
  expect(load(staging, { schedule })().schedule).toBe(schedule);
});

test('no day is without a snapshot', () => {
  expect(load(staging, { schedule: '0 3 * * 1,3', retentionDays: 5 })).not.toThrow();
  expect(load(staging, { schedule: '0 3 * * 1,3', retentionDays: 4 })).toThrow(
    "retentionDays: 4 would leave days without any snapshot. For '0 3 * * 1,3', use at least 5.",
  );
});

test('snapshots of Sundays are kept longer only if there are any', () => {
  const schedule = '0 3 * * 1';
  expect(load(staging, { schedule, weeklyRetentionDays: 90 })).toThrow(
    "weeklyRetentionDays: '0 3 * * 1' saves nothing on Sundays.",
  );
});
