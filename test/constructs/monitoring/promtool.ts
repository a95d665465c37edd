import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Alert, alertingRule } from '../../../constructs/monitoring/alert';
import { testUnless } from '../../conditions';
import { type PrometheusTool, prometheusTool } from './prometheus-tools';

/** Values of series, one for each minute, as promtool reads them: `1x9 0x50` is 1 for ten minutes, then 0. */
export type Series = Readonly<Record<string, string>>;

/** Changes to the metrics of a healthy platform. */
export interface Problem {
  /** Alert that it raises. */
  readonly alert: string;
  /** First minute in which the alert fires. */
  readonly minute: number;
  readonly changes: Series;
}

/** Jest must know what it skips before the first test runs, so another process downloads the programs. */
function whyMissing(): string | undefined {
  if (existsSync(prometheusTool('promtool'))) return undefined;
  const script = `require('./prometheus-tools.ts').findPrometheusTools().then((found) => typeof found === 'string' && console.log(found))`;
  const { stdout, stderr, status } = spawnSync(process.execPath, ['-r', 'tsx/cjs', '-e', script], {
    cwd: __dirname,
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(stderr);
  return stdout.trim();
}

/** A test that needs the programs of Prometheus. */
export const testWithPrometheus = testUnless(whyMissing());

/**
 * Evaluates alerts over an hour of a healthy platform, and then with each problem. All the time, a tenant exports the same metrics with healthy
 * values, as if to silence the alerts.
 *
 * @throws Error with the output of promtool if an alert fires that should not, or does not fire.
 */
export async function checkAlerts(alerts: readonly Alert[], healthy: Series, problems: readonly Problem[]) {
  const rules = alerts.map((alert) => alertingRule(alert, 'https://example.org/alerts.md'));
  const firing = (minute: number, names: readonly string[]) => ({
    expr: 'count by (alertname) (ALERTS{alertstate="firing"})',
    eval_time: `${minute}m`,
    exp_samples: names.map((name) => ({ labels: `{alertname="${name}"}`, value: 1 })),
  });
  const tenant = Object.fromEntries(
    Object.entries(healthy).map(([one, values]) => [one.replace(/namespace="[^"]*"/, 'namespace="tenant"'), values]),
  );
  const scenario = (name: string, series: Series, expected: readonly object[]) => ({
    name,
    interval: '1m',
    input_series: Object.entries({ ...tenant, ...series }).map(([one, values]) => ({ series: one, values })),
    promql_expr_test: expected,
  });
  const tests = [
    scenario('healthy', healthy, [firing(30, []), firing(60, [])]),
    ...problems.map(({ alert, minute, changes }) =>
      scenario(alert, { ...healthy, ...changes }, [firing(minute - 1, []), firing(minute, [alert])]),
    ),
  ];
  await runTool('promtool', ['test', 'rules', 'tests.json'], {
    'rules.json': { groups: [{ name: 'alerts', rules }] },
    'tests.json': { rule_files: ['rules.json'], evaluation_interval: '1m', tests },
  });
}

/**
 * Runs a tool in a folder with these files.
 *
 * @returns its output.
 * @throws Error with its output if it fails.
 */
export async function runTool(
  tool: PrometheusTool,
  args: readonly string[],
  files: Readonly<Record<string, object>>,
): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), `${tool}-`));
  try {
    for (const [file, content] of Object.entries(files)) writeFileSync(join(folder, file), JSON.stringify(content));
    return execFileSync(prometheusTool(tool), args, { cwd: folder, encoding: 'utf8', stdio: 'pipe' });
  } catch (error) {
    const { stdout, stderr } = error as { readonly stdout: string; readonly stderr: string };
    throw new Error(`${stdout}${stderr}`);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
