import { readFileSync } from 'node:fs';
import { pageOf } from '../../../../checks/access/markdown';
import { changesBetween, changesOfPages } from '../../../../checks/access/page-changes';
import { accessReport, accessSummary } from '../../../../checks/access/report';
import { synthesizeAll } from '../../../all-stacks';
import { runProgram } from '../../../cli/run-program';

const { environments, stacks } = synthesizeAll();
const stacksOf = (name: string) => stacks.filter(({ environment }) => environment.name === name);
const reports = environments.map(({ name }) => accessReport(name, stacksOf(name)));
const prod = reports.find(({ environment }) => environment === 'prod')!;

test('docs/access says who may do what in every environment', async () => {
  expect(await runProgram(['access', '--check'])).toMatchObject({ status: 0, stdout: 'Nothing changed.\n' });
});

test('every fact of a report is compared', () => {
  const changed = (change: (principal: (typeof prod.principals)[number]) => object) => {
    const principals = prod.principals.map((one) => ({ ...one, ...change(one) }));
    return changesBetween(pageOf(prod), pageOf({ ...prod, principals }), 'prod').length;
  };
  const all = prod.principals;
  expect(changed(() => ({ access: [] }))).toBe(all.flatMap(({ access }) => access).length);
  expect(changed(() => ({ logins: [] }))).toBe(
    all.flatMap(({ logins }) => new Set(logins.map(({ at }) => at)).size).reduce((a, b) => a + b),
  );
  expect(changed(() => ({ escalations: [] }))).toBeGreaterThanOrEqual(
    all.flatMap(({ escalations }) => escalations).length,
  );
  expect(changed(({ name }) => ({ name: `${name}-2` }))).toBeGreaterThan(2 * all.length);
});

test('a change of several principals in several environments is one sentence', () => {
  const path = 'kv/data/new/*';
  const access = {
    path,
    reaches: ['kv/data/new/a', 'kv/data/new/b'],
    capabilities: ['read'],
    limits: [],
    policies: ['new'],
  };
  const changed = reports.map((report) => ({
    ...report,
    principals: report.principals.map((one) =>
      ['admin', 'auditor'].includes(one.name.replace('group ', '')) ? { ...one, access: [...one.access, access] } : one,
    ),
  }));
  const changes = changesOfPages(
    changed.map((report, index) => ({
      environment: report.environment,
      before: pageOf(reports[index]!),
      now: pageOf(report),
    })),
  );
  expect(changes).toHaveLength(1);
  expect(changes[0]).toContain(`${environments.map(({ name }) => name).join(', ')}: `);
  expect(changes[0]).toMatch(/admin`, .*auditor` on `kv\/data\/new\/\*`: added read\.$/);
});

test('only break-glass and the apply job of CI may write policies', () => {
  const write = 'write policies, and so grant itself any access';
  for (const { principals } of reports) {
    const names = principals.filter(({ escalations }) => escalations.some(({ power }) => power === write));
    expect(names.map(({ name }) => name)).toEqual(['break-glass', 'ci-apply']);
  }
});

test('the summary has the figures of the report', () => {
  expect(accessSummary(stacksOf('prod'))).toEqual({
    principals: prod.principals.length,
    rules: prod.rules,
    escalating: prod.principals.filter(({ escalations }) => escalations.length > 0).map(({ name }) => name),
  });
});

describe('strongroom access', () => {
  const access = (...args: readonly string[]) => runProgram(['access', ...args]);

  test('--env shows who can escalate privileges, and every principal, in lines that fit a terminal', async () => {
    const lines = (await access('--env', 'prod')).stdout.split('\n');
    expect(lines).toContain("  group operator can replace Vault's Azure credentials");
    for (const { name } of prod.principals) expect(lines).toContainEqual(expect.stringMatching(`^ *\\d+  ${name} `));
    expect(lines.filter((line) => line.length > 100)).toEqual([]);
  });

  test('--json prints the report', async () => {
    expect(JSON.parse((await access('--env', 'prod', '--json')).stdout)).toEqual([prod]);
  });

  test('--html writes a page with the report', async () => {
    expect((await access('--env', 'prod', '--html')).stdout).toContain('Wrote .strongroom/access.html.');
    const [, data = ''] = /id="data">(.*)<\/script>/.exec(readFileSync('.strongroom/access.html', 'utf8')) ?? [];
    expect(JSON.parse(data)).toEqual({ reports: [{ now: prod }] });
  });

  test('--path shows who can read a secret, through which policy, and who could get access', async () => {
    const { stdout } = await access('--path', 'kgc/data/api-credentials', '--env', 'prod');
    const [readers = '', others = ''] = stdout.split('Could get access:');
    expect(readers).toContain('of policy kgc-read; auth/kubernetes/role/kgc-sidecar');
    expect(others).toContain('ci-apply can write policies');
    expect(others).not.toContain('kgc-read');
  });

  test('--path accepts the name of a secret that the HTML page shows', async () => {
    const byName = await access('--path', 'kgc/api-credentials', '--env', 'prod');
    expect(byName).toMatchObject({ status: 0, stdout: expect.stringContaining('kgc/data/api-credentials in prod') });
  });

  test('--check succeeds if nothing has changed', async () => {
    expect(await access('--check')).toMatchObject({ status: 0, stdout: expect.stringContaining('Nothing changed.') });
  });
});
