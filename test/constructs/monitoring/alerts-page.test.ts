import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { synthesizeAll } from '../../all-stacks';
import { deployedMonitoring } from './deployed';

const folder = join(__dirname, '../../../docs');
const { groups } = deployedMonitoring(synthesizeAll().stacks.find(({ name }) => name === 'prod-monitoring')!);
const rules = groups.flatMap((group) => group.rules);

/** Placeholders of Prometheus as readers know them: `{{ $labels.pod }}` is `POD`. */
const readable = (text: string) =>
  text.replace(/\{\{ \$(?:labels\.)?(\w+)[^}]*\}\}/g, (_, name: string) => name.toUpperCase());

const page = `# Alerts

What each alert means, and what to do first. Messages of Alertmanager link here. [Monitoring](operation/monitoring.md) describes who gets them.

The queries are those of \`prod\`. This page is generated from the alerts in the code: \`STRONGROOM_WRITE_EXAMPLES=1 npx jest alerts-page\`.
${rules
  .map(
    ({ alert, expr, labels, annotations, ...rule }) => `
## ${alert}

**${labels.severity}**${rule.for ? ` after ${rule.for}` : ''}: ${readable(annotations.summary)}

${readable(annotations.description)}

\`\`\`promql
${expr}
\`\`\`
`,
  )
  .join('')}`;

test('docs/alerts.md has every alert, and what to do', () => {
  const file = join(folder, 'alerts.md');
  if (process.env['STRONGROOM_WRITE_EXAMPLES']) writeFileSync(file, page);
  expect(readFileSync(file, 'utf8')).toBe(page);
});

test('every alert links to its section, and names only pages that exist', () => {
  const headings = [...page.matchAll(/^## (.+)$/gm)].map(([, heading = '']) => heading.toLowerCase());
  for (const { annotations } of rules) {
    const [url, section = ''] = annotations.runbook_url.split('#');
    expect(url).toMatch(/\/docs\/alerts\.md$/);
    expect(headings).toContain(section);
    const pages = [...annotations.description.matchAll(/\]\(([^)#]+)/g)].map(([, link = '']) => link);
    expect(pages.filter((link) => !existsSync(join(folder, link)))).toEqual([]);
  }
});

test('no two alerts have the same name', () => {
  const names = rules.map(({ alert }) => alert);
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});
