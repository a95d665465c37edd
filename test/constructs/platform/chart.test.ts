import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { locateChart } from '../../../constructs/platform/chart';

const folder = mkdtempSync(join(tmpdir(), 'charts-'));
afterAll(() => rmSync(folder, { recursive: true }));

const chart = { repository: 'https://charts.example', name: 'app', version: '1.2.3' };

test('a chart comes from its publisher', () => {
  expect(locateChart(chart, {})).toEqual({ repository: 'https://charts.example', chart: 'app', version: '1.2.3' });
});

test('a mirror replaces every publisher', () => {
  expect(locateChart(chart, { ociMirror: 'oci://mirror.example/charts' })).toEqual({
    repository: 'oci://mirror.example/charts',
    chart: 'app',
    version: '1.2.3',
  });
});

test('a chart in a folder is a package, with an absolute path', () => {
  expect(locateChart(chart, { folder: relative(process.cwd(), folder) })).toEqual({
    chart: join(folder, 'app-1.2.3.tgz'),
    version: '1.2.3',
  });
});

test('a directory with the name of the chart takes precedence over a package, and Helm still checks its version', () => {
  mkdirSync(join(folder, 'app'));
  expect(locateChart(chart, { folder })).toEqual({ chart: join(folder, 'app'), version: '1.2.3' });
});
