import type { App } from 'cdktf';
import { charts } from '../../../cli/review/list';
import type { EnvironmentInput } from '../../../config/environment';
import { prod } from '../../../environments/prod';
import { addStacks } from '../../../stacks/environment-stacks';
import { synthesizeApp } from '../../../synth/synthesize-app';
import { imagesOf } from '../../../toolkit/review/list';
import { restoreAfterEach } from '../../conditions';
import { example, readEnvironment } from '../../example/project';

restoreAfterEach();

function stacksOf(input: EnvironmentInput) {
  const environment = readEnvironment(input).data!;
  return synthesizeApp([environment], (app: App) => addStacks(app, environment, example)).stacks;
}

test('with a mirror, all images come from it, those of charts included, and the list has the names of their publishers', () => {
  const mirror = 'registry.example.org:5000/mirror';
  const mirrored = stacksOf({ ...prod, images: { mirror } });
  const published = imagesOf(stacksOf(prod));
  expect(published).toContain('quay.io/jetstack/cert-manager-webhook:v1.21.1');
  expect(imagesOf(mirrored)).toEqual(published.map((image) => `${mirror}/${image}`));
  expect(imagesOf(mirrored, mirror)).toEqual(published);
});

test('charts are listed as arguments of helm pull, also if they come from a mirror or a folder here', () => {
  const lines: unknown[] = [];
  jest.spyOn(console, 'log').mockImplementation((line) => lines.push(line));
  process.env['STRONGROOM_CHARTS'] = __dirname;
  charts('prod');
  expect(lines).toContain('vault --repo https://helm.releases.hashicorp.com --version 0.34.1');
  expect(lines).toContain('oci://quay.io/jetstack/charts/cert-manager --version v1.21.1');
  expect(lines).toHaveLength(14);
});
