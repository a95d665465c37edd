import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { HelmProvider } from '@cdktf/provider-helm/lib/provider';
import { App, TerraformStack } from 'cdktf';
import { load } from 'js-yaml';
import { type CustomResource, CustomResources } from '../../../constructs/platform/custom-resources';
import { certificate } from '../../../constructs/platform/kinds/certificate';
import { prometheusRule } from '../../../constructs/platform/kinds/prometheus-rule';
import { Template } from '../../template';
import { releaseValues } from './release-values';

const spec = { groups: [{ name: 'vault', rules: [{ alert: 'Sealed', expr: 'vault_core_unsealed == 0', for: '5m' }] }] };

const outdir = mkdtempSync(join(tmpdir(), 'custom-resources-'));
afterAll(() => rmSync(outdir, { recursive: true }));

const app = new App({ outdir });
const stack = new TerraformStack(app, 'stack');
new HelmProvider(stack, 'helm');
new CustomResources(stack, 'things', { name: 'things', namespace: 'apps', resources: [prometheusRule('vault', spec)] });
app.synth();

const folder = join(outdir, 'stacks', 'stack');
const json = JSON.parse(readFileSync(join(folder, 'cdk.tf.json'), 'utf8'));
const [release] = Object.values<Record<string, string>>(json.resource.helm_release);

test('the chart is in the folder of the stack, with the version of the release', () => {
  const chart = resolve(folder, release!['chart']!);
  expect(load(readFileSync(join(chart, 'Chart.yaml'), 'utf8'))).toHaveProperty('version', release!['version']);
  expect(existsSync(join(chart, 'templates', 'resources.tpl'))).toBe(true);
});

test('a plan needs no custom resource definition', () => {
  expect(Object.keys(json.resource)).toEqual(['helm_release']);
  expect(releaseValues(release!)).toEqual({
    resources: [{ apiVersion: 'monitoring.coreos.com/v1', kind: 'PrometheusRule', metadata: { name: 'vault' }, spec }],
  });
});

const refusal =
  (...resources: readonly CustomResource[]) =>
  () =>
    Template.of((stack) => {
      new CustomResources(stack, 'things', { name: 'things', namespace: 'apps', resources });
    });
const issuerRef = { name: 'ca' };

test('a field that a definition does not have is refused: the API server would ignore it', () => {
  const misspelt = { secretName: 'tls', issuerRef, renewalBefore: '720h' };
  expect(refusal(certificate('web', misspelt))).toThrow(
    /^stack\/things: Certificate web\.spec: there is no 'renewalBefore' here\. Possible are /,
  );
});

test('every mistake has its place, its value and what to write instead', () => {
  const { groups } = spec;
  const slow = { groups: [{ ...groups[0]!, interval: 'a minute' }] };
  expect(refusal(certificate('Web', { secretName: 'tls', issuerRef }), prometheusRule('slow', slow))).toThrow(
    [
      "stack/things: Certificate Web.name: 'Web' is not the name of a Kubernetes object. Use 1 to 253 lower-case letters, digits, - or ., with a letter or digit at both ends.",
      "stack/things: PrometheusRule slow.spec.groups.0.interval: 'a minute' is not possible here. Write it as 5m.",
    ].join('\n'),
  );
});
