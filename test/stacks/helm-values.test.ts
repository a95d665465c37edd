import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { check, checkStacks } from '../../checks/guardrails/check';
import { chartNameOf } from '../../checks/guardrails/rules/platform-charts';
import { charts } from '../../config/versions';
import { mergedValues } from '../../constructs/platform/plain-values';
import { readValues, valuesText } from '../../constructs/platform/values-text';
import { chartFor } from '../../stacks/kubernetes-providers';
import type { SynthesizedElement } from '../../synth/synthesized-stack';
import { type Block, texts } from '../../synth/terraform-json';
import { changedValues } from '../../toolkit/review/plan/release-values';
import { resource, stackOf } from '../checks/guardrails/findings';
import { testUnless } from '../conditions';
import { example, parseEnvironment } from '../example/project';
import { smallEnvironment, synthesizeShop } from './small-project';

const helmValues = {
  vault: {
    server: { logLevel: 'debug', extraEnvironmentVars: { NOTE: '${text}' }, livenessProbe: { periodSeconds: null } },
  },
  certManager: { replicaCount: 4, extraEnv: [{ name: 'HTTPS_PROXY', value: 'http://proxy.shop.test:3128' }] },
  prometheus: { grafana: { admin: { existingSecret: 'grafana', passwordKey: 'admin' } } },
  argoCd: { server: { replicas: 3 } },
};
const { stacks, warnings } = synthesizeShop(() => {}, { monitoring: {}, podLogs: {}, helmValues });
const releaseOf = (chart: keyof typeof charts) =>
  stacks.flatMap((stack) => stack.resources('helm_release')).find((one) => chartNameOf(one) === charts[chart].name)!;
const valuesOf = ({ config }: SynthesizedElement) => readValues(texts(config['values']).join('\n---\n')) as Block[];

test('own values are merged over ours into one document, and harmless ones have no findings', () => {
  expect(valuesOf(releaseOf('vault'))).toMatchObject([
    {
      server: {
        logLevel: 'debug',
        logFormat: 'json',
        extraEnvironmentVars: { NOTE: '${text}', AWS_REGION: 'eu-central-1' },
        livenessProbe: { enabled: true, periodSeconds: null },
      },
    },
  ]);
  expect(JSON.stringify(releaseOf('vault').written)).toContain('$${text}');
  expect(valuesOf(releaseOf('certManager'))).toMatchObject([{ replicaCount: 4, webhook: { replicaCount: 3 } }]);
  expect(checkStacks(stacks, example).findings).toEqual([]);
});

test('every chart takes values', () => {
  const names = Object.keys(charts) as (keyof typeof charts)[];
  const all = Object.fromEntries(names.map((name) => [name, { podLabels: { chart: name } }]));
  const environment = parseEnvironment({ ...smallEnvironment, helmValues: all });
  expect(names.map((name) => chartFor(environment, name).values)).toEqual(Object.values(all));
});

test('values that would have no effect are reported', () => {
  expect(warnings.map(({ message }) => message).filter((message) => message.includes('helmValues'))).toEqual([
    'helmValues.argoCd has no effect, because this environment does not install the chart. Remove it.',
  ]);
  expect(() =>
    parseEnvironment({ ...smallEnvironment, helmValues: { vault: { 'server.logLevel': 'debug' } } }),
  ).toThrow('qa: helmValues.vault.server.logLevel: Helm ignores a key with dots here.');
});

testUnless(spawnSync('helm', ['version']).error && 'helm is not on PATH')(
  'Helm makes the same of two files as of the merged one',
  () => {
    const defaults = { map: { a: 0, b: 0, c: 0 }, list: [0], gone: { a: 0 } };
    const ours = {
      map: { a: 1, b: 1, deep: { a: 1 } },
      list: [1, 2],
      gone: { b: 1 },
      text: 'a',
      object: { a: 1 },
      kept: { a: 1 },
    };
    const own = {
      map: { b: null, c: null, deep: { b: 2 } },
      list: [3],
      gone: null,
      text: { a: 2 },
      object: 'b',
      kept: {},
    };
    const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
    try {
      mkdirSync(join(folder, 'templates'));
      writeFileSync(join(folder, 'templates/all.yaml'), 'all: {{ toJson .Values }}');
      const files = {
        Chart: { apiVersion: 'v2', name: 'app', version: '1.0.0' },
        values: defaults,
        ours,
        own,
        merged: mergedValues(ours, own),
      };
      for (const [name, values] of Object.entries(files))
        writeFileSync(join(folder, `${name}.yaml`), valuesText(values));
      const render = (...names: readonly string[]) =>
        execFileSync('helm', ['template', '.', ...names.map((name) => `--values=${name}.yaml`)], {
          cwd: folder,
          encoding: 'utf8',
        });
      expect(render('merged')).toBe(render('ours', 'own'));
      expect(render('merged')).toContain('"list":[3]');
    } finally {
      rmSync(folder, { recursive: true });
    }
  },
);

const SECRET = 'correct-horse-battery';
const withValues = (release: SynthesizedElement, own: Block) => ({
  ...release.config,
  values: [valuesText(mergedValues(valuesOf(release)[0]!, own))],
});
const container = (settings: unknown) => ({ server: { statefulSet: { securityContext: { container: settings } } } });

test.each<readonly [string, keyof typeof charts, Block]>([
  ['SR-TLS-01', 'vault', { global: { tlsDisable: true } }],
  ['SR-TLS-01', 'vault', { global: { tlsDisable: null } }],
  [
    'SR-TLS-01',
    'vault',
    { server: { extraEnvironmentVars: { VAULT_LOCAL_CONFIG: 'listener "tcp" { tls_disable = 1 }' } } },
  ],
  ['SR-TLS-02', 'vault', { server: { extraEnvironmentVars: { VAULT_SKIP_VERIFY: 'true' } } }],
  ['SR-TLS-02', 'certManager', { extraEnv: [{ name: 'VAULT_SKIP_VERIFY', value: 'true' }] }],
  ['SR-TLS-02', 'certManager', { extraArgs: ['--insecure-skip-tls-verify'] }],
  ['SR-K8S-04', 'vault', container({ privileged: true })],
  ['SR-K8S-04', 'vault', container('runAsGroup: {{ .Values.group }}\nprivileged: true')],
  ['SR-K8S-04', 'vault', container({ capabilities: { add: ['SYS_ADMIN'] } })],
  ['SR-K8S-04', 'vault', { server: { hostNetwork: true } }],
  ['SR-K8S-04', 'certManager', { securityContext: { runAsUser: 0 } }],
  ['SR-K8S-04', 'certManager', { volumes: [{ name: 'logs', hostPath: { path: '/var/log/pods' } }] }],
  ['SR-K8S-04', 'falco', { mounts: { volumes: [{ name: 'root', hostPath: { path: '/' } }] } }],
  ['SR-K8S-04', 'fluentBit', { containerSecurityContext: { allowPrivilegeEscalation: true } }],
  ['SR-K8S-03', 'prometheus', { grafana: { service: { type: 'LoadBalancer' } } }],
  ['SR-PIN-01', 'vault', { server: { extraInitContainers: [{ name: 'plugins', image: 'alpine:latest' }] } }],
  ['SR-SECRET-01', 'prometheus', { grafana: { adminPassword: SECRET } }],
  ['SR-SECRET-01', 'prometheus', { grafana: { adminPassword: 12345678 } }],
  ['SR-SECRET-01', 'prometheus', { alertmanager: { config: { global: { slack_api_url: SECRET } } } }],
  ['SR-SECRET-01', 'vault', { server: { extraEnvironmentVars: { VAULT_TOKEN: SECRET } } }],
  ['SR-SECRET-01', 'vault', { server: { annotations: { note: `hvs.${SECRET}` } } }],
  ['SR-SECRET-01', 'certManager', { extraEnv: [{ name: 'DB_PASSWORD', value: SECRET }] }],
  [
    'SR-SECRET-01',
    'certManager',
    { extraEnv: [{ name: 'HTTPS_PROXY', value: `http://me:${SECRET}@proxy.shop.test` }] },
  ],
  ['SR-SECRET-01', 'certManager', { extraObjects: [`kind: Secret\ndata:\n  one: ${SECRET}`] }],
  ['SR-SECRET-01', 'velero', { credentials: { secretContents: { cloud: SECRET } } }],
])('%s reports values of %s: %j', (rule, chart, own) => {
  parseEnvironment({ ...smallEnvironment, helmValues: { [chart]: own } });
  const stack = stackOf(resource('helm_release', withValues(releaseOf(chart), own)), 'operations');
  const found = check([stack], [], '2026-12-01').findings.filter(({ address }) => address);
  expect(found.map(({ guardrail }) => guardrail.id)).toEqual([rule]);
  expect(found[0]!.fix).not.toContain(SECRET);
});

test("Vault's chart is also recognized as a package in a folder", () => {
  const release = {
    ...withValues(releaseOf('vault'), { global: { tlsDisable: true } }),
    chart: '/srv/charts/vault-0.34.1.tgz',
  };
  const { findings } = check([stackOf(resource('helm_release', release))], [], '2026-12-01');
  expect(findings.map(({ guardrail }) => guardrail.id)).toContain('SR-TLS-01');
});

test('a review names own values, and shows only those that cannot be secrets', () => {
  const release = releaseOf('certManager');
  const after = withValues(release, { replicaCount: 5, note: SECRET, webhook: { replicaCount: SECRET } });
  const change = { actions: ['update'], before: release.config, after, after_unknown: {} };
  expect(changedValues({ change } as never, after)).toEqual([
    { name: 'replicaCount', before: '4', after: '5' },
    { name: 'webhook.replicaCount' },
    { name: 'note' },
  ]);
});
