import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { NOT_RUN, parseRunbook, readRunbook, runbookNames } from './runbook-text';
import { runbooks } from './runbooks';

const page = `# Bad
\`\`\`sh
A=1
\`\`\`
## 1. Look
\`\`\`sh
vault status
\`\`\`
| answer | means |
|---|---|
| \`open\`, or \`half \\| open\` | \`nothing\` |

| other | means |
|---|---|
| \`x\` | y |
\`\`\`sh pods
kubectl logs
\`\`\`
## 2. Ask
\`\`\`sql
SELECT 1;
\`\`\`
`;

test('each section has its commands, SQL and answers; skipped blocks are only counted', () => {
  expect(parseRunbook(page)).toEqual({
    settings: 'A=1\n',
    sections: [
      {
        title: '1. Look',
        commands: 'vault status\n',
        pods: 'kubectl logs\n',
        notRun: ['pods'],
        answers: ['open', 'half \\| open'],
      },
      { title: '2. Ask', sql: 'SELECT 1;\n', notRun: [], answers: [] },
    ],
  });
});

test('two blocks of commands below one heading are refused', () => {
  expect(() => parseRunbook(`${page}\`\`\`sh\nls\n\`\`\`\n\`\`\`sh\nls\n\`\`\`\n`)).toThrow(
    "'2. Ask' has two blocks of commands. Give each its own heading.",
  );
});

test('a block of an unknown kind is refused', () => {
  expect(() => parseRunbook(page.replace('sh pods', 'console'))).toThrow(
    "'1. Look' has a block of kind 'console'. Use sh, sql, or a kind of NOT_RUN.",
  );
});

test('every runbook has a drill, and every drill of a runbook has its page', () => {
  expect(runbooks.map(({ name }) => name).sort()).toEqual(
    runbookNames()
      .map((name) => `runbook-${name}`)
      .sort(),
  );
});

test.each(runbookNames())('%s lists roles, commands and their answers', (name) => {
  const { settings, sections } = readRunbook(name);
  expect(settings).toMatch(/^[A-Z]+=/);
  const typed = sections.filter(({ commands }) => commands);
  expect(typed.length).toBeGreaterThan(1);
  expect(typed.filter(({ answers }) => answers.length === 0)).toEqual([]);
  expect(sections.some(({ title }) => title.endsWith('Done'))).toBe(true);
  const text = readFileSync(join(__dirname, `../../docs/runbooks/${name}.md`), 'utf8');
  expect(text).toContain('**You need:**');
});

test('the overview lists every runbook, and test/README.md the reason for each kind of skipped block', () => {
  const list = readFileSync(join(__dirname, '../../docs/runbooks/README.md'), 'utf8');
  for (const name of runbookNames()) expect(list).toContain(`[${name}](${name}.md)`);
  const tests = readFileSync(join(__dirname, '../README.md'), 'utf8');
  for (const [kind, why] of Object.entries(NOT_RUN)) expect(tests).toContain(`| \`sh ${kind}\` | ${why} |`);
});
