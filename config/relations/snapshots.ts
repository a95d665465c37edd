import type { Environment } from '../environment';
import type { Mistake } from './mistake';

export function* snapshotMistakes({ production, snapshots }: Environment): Iterable<Mistake> {
  const { schedule, retentionDays, weeklyRetentionDays } = snapshots;
  const weekdays = schedule.split(' ')[4]!;
  const gap = longestGap(weekdays);
  if (retentionDays < gap) {
    yield [
      'snapshots.retentionDays',
      `${retentionDays} would leave days without any snapshot. For '${schedule}', use at least ${gap}.`,
    ];
  }
  if (weeklyRetentionDays !== undefined) {
    if (weeklyRetentionDays <= retentionDays) {
      yield [
        'snapshots.weeklyRetentionDays',
        `${weeklyRetentionDays} is not longer than retentionDays (${retentionDays}). Use more, or remove it.`,
      ];
    }
    if (!/[*0]/.test(weekdays)) {
      yield [
        'snapshots.weeklyRetentionDays',
        `'${schedule}' saves nothing on Sundays. Add day 0 to the schedule, or remove this field.`,
      ];
    }
  }
  if (!production) return;
  if (gap > 1) yield ['snapshots.schedule', `'${schedule}' skips days. Production is saved every day: end it with *.`];
  if (retentionDays < 30)
    yield ['snapshots.retentionDays', `${retentionDays} is too short for production. Use at least 30.`];
}

/** Most days from one snapshot to the next. */
function longestGap(weekdays: string): number {
  if (weekdays === '*') return 1;
  const days = [...new Set(weekdays.split(',').map(Number))].sort((a, b) => a - b);
  return Math.max(...days.map((day, index) => (days[index + 1] ?? days[0]! + 7) - day));
}
