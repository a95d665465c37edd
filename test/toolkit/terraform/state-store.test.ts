import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type State, StateStore } from '../../../toolkit/terraform/state-store';
import { targetOf } from '../../context';
import { loadEnvironments } from '../../example/project';

const folder = mkdtempSync(join(tmpdir(), 'state-store-'));
afterAll(() => rmSync(folder, { recursive: true }));

const file = join(folder, 'terraform.tfstate');
const prod = loadEnvironments().find(({ name }) => name === 'prod')!;
const store = new StateStore(targetOf(prod), 'prod-bootstrap', file);
const state = (serial: number, lineage: string): State => ({
  serial,
  lineage,
  resources: [{ mode: 'managed', type: 'aws_s3_bucket', name: 'state', instances: [{}] }],
});
const write = (content: State) => writeFileSync(file, JSON.stringify(content));

test('the URL is the one in the backend of the stack', () => {
  expect(store.url).toBe('s3://strongroom-prod-state-111122223333/prod/prod-bootstrap/terraform.tfstate');
});

test('a file is deleted if the bucket has the same state, or a newer version', () => {
  write(state(3, 'one'));
  store.stored = state(4, 'one');
  store.deleteFile();
  expect(existsSync(file)).toBe(false);
});

test.each([
  ['another state', state(9, 'other')],
  ['an older version', state(2, 'one')],
])('a file is kept if the bucket has %s', (_, stored) => {
  write(state(3, 'one'));
  store.stored = stored;
  expect(() => store.deleteFile()).toThrow('Compare them, and move the file away if it is the wrong one.');
  expect(existsSync(file)).toBe(true);
});

test.each(['', '{"version": 4, "serial": 7, "resou'])('an incomplete file (%j) is renamed', (content) => {
  writeFileSync(file, content);
  expect(store.readFile()).toBeUndefined();
  expect(existsSync(file)).toBe(false);
});
