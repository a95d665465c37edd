import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { referencePages } from '../scripts/reference/pages';

const pages = referencePages();

test('the reference is what `npm run reference` writes', () => {
  const stale = Object.keys(pages).filter((path) => readFileSync(join(__dirname, '..', path), 'utf8') !== pages[path]);
  expect(stale).toEqual([]);
});

test('the reference has nested fields with their defaults, commands of groups, and props that a construct inherits', () => {
  expect(pages['docs/reference/configuration.md']).toContain(
    '| `cluster.nodeGroups.<name>.diskGiB` | `number` | `50` |',
  );
  expect(pages['docs/reference/commands.md']).toContain('\n## snapshot restore\n');
  const [, workloadRole = ''] = pages['docs/reference/constructs.md']!.split('\n## WorkloadRole\n');
  expect(workloadRole).toContain('| `managedPolicyArns` |');
});

test('no type in the reference is unresolved, and no path is that of this machine', () => {
  const lines = Object.values(pages).join('\n').split('\n');
  expect(lines.filter((line) => /\| `any(\[\])?` \|/.test(line) || line.includes(join(__dirname, '..')))).toEqual([]);
});
