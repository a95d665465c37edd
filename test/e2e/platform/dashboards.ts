import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { grafanaDashboard } from '../../../constructs/monitoring/dashboard';
import { runFolder } from '../run-folder';
import type { Monitoring, Series } from './monitoring';

const [WIDTH, HEIGHT, PER_ROW] = [300, 130, 4];
const colours = ['#1f77b4', '#ff7f0e', '#2ca02c', '#9467bd'];

/** Sends the queries of all panels to Prometheus, and draws their answers. @throws Error if one has no data. */
export async function dashboards(monitoring: Monitoring, file: string, titles = /./): Promise<string> {
  const all: readonly ReturnType<typeof grafanaDashboard>[] = monitoring.deployed.dashboards;
  const [start, end] = [monitoring.started, Date.now() / 1000];
  const [pictures, empty]: [string[], string[]] = [[], []];
  for (const dashboard of all.filter(({ title }) => titles.test(title))) {
    for (const { title, targets } of dashboard.panels) {
      const lines: Point[][] = [];
      for (const { expr: query } of targets) {
        const range = { query, start: `${start}`, end: `${end}`, step: '15' };
        const series: readonly Series[] = (await monitoring.ask('query_range', range)).result;
        const found = series.map(({ values }) =>
          values
            .map(([time, value]) => ({ x: (time - start) / (end - start), y: Number(value) }))
            .filter(({ y }) => Number.isFinite(y)),
        );
        if (found.flat().length === 0) empty.push(`${title}: ${query}`);
        lines.push(...found);
      }
      pictures.push(picture(`${dashboard.title}: ${title}`, lines, pictures.length));
    }
  }
  const size = `width="${PER_ROW * WIDTH}" height="${Math.ceil(pictures.length / PER_ROW) * HEIGHT}"`;
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" ${size} font-family="sans-serif" font-size="10">${pictures.join('')}</svg>`;
  writeFileSync(join(runFolder, `${file}.svg`), svg);
  if (empty.length > 0) throw new Error(empty.join('\n'));
  return `${pictures.length} panels, drawn in .strongroom/run/${file}.svg`;
}

interface Point {
  /** From 0 to 1. */
  readonly x: number;
  readonly y: number;
}

function picture(title: string, lines: readonly (readonly Point[])[], index: number): string {
  const highest = Math.max(0, ...lines.flat().map(({ y }) => y));
  const drawn = lines.map((line, number) => {
    const points = line.map(
      ({ x, y }) => `${8 + x * (WIDTH - 16)},${HEIGHT - 10 - (y / (highest || 1)) * (HEIGHT - 48)}`,
    );
    return `<polyline fill="none" stroke="${colours[number % colours.length]}" points="${points.join(' ')}"/>`;
  });
  return `<g transform="translate(${(index % PER_ROW) * WIDTH} ${Math.floor(index / PER_ROW) * HEIGHT})">
<rect width="${WIDTH}" height="${HEIGHT}" fill="white" stroke="#ccc"/><text x="8" y="16">${title}</text>
<text x="8" y="30" fill="#777">highest: ${Number(highest.toPrecision(3))}</text>${drawn.join('')}</g>`;
}
