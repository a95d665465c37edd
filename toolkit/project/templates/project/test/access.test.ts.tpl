import { TestedEnvironment } from 'strongroom/testing';
import config from '../strongroom.config';

const environment = new TestedEnvironment(config, '__ENVIRONMENT__');
const secret = '__TENANT__/kv/data/api';

test('only the application can read its API key', () => {
  expect(environment.readersOf(secret)).toEqual(['__TENANT__-app']);
});

test('operators can write the API key, and the application cannot', () => {
  expect(environment.can('group operator', 'update', secret)).toBe(true);
  expect(environment.can('__TENANT__-app', 'update', secret)).toBe(false);
});

test('no guardrail has a finding', () => {
  expect(environment.findings).toEqual([]);
});
