import { mkdtempSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { Review } from '../../../cli/plan/review';
import { listen } from '../../../region/listen';
import { runProgram } from '../run-program';

/** The end-to-end run has the same for GitHub. */

const requests: string[] = [];
const posts = new Map<string, object[]>();
let server: Server;
let variables: Readonly<Record<string, string>>;

beforeAll(async () => {
  const listening = await listen();
  ({ server } = listening);
  server.on('request', async (request, response) => {
    const [path = ''] = request.url!.split('?');
    const sent = await text(request);
    if (path === '/user') return void response.end('{"username":"project_5_bot"}');
    requests.push(`${request.method} ${path}`);
    const list = posts.get(path) ?? [];
    posts.set(path, list);
    const post = { id: list.length + 1, iid: list.length + 1, author: { username: 'project_5_bot' } };
    if (request.method === 'POST') list.push({ ...post, ...JSON.parse(sent) });
    response.end(JSON.stringify(request.method === 'GET' ? list : {}));
  });
  variables = {
    GITHUB_API_URL: '',
    CI_API_V4_URL: listening.url,
    CI_PROJECT_ID: '5',
    CI_MERGE_REQUEST_IID: '7',
    GITLAB_TOKEN: 'of-the-project',
  };
});
afterAll(() => void server.close());
beforeEach(() => requests.splice(0));

const none = {
  gains: [],
  escalations: [],
  lostAccess: [],
  losses: [],
  permissions: [],
  consequences: [],
  accessUnknown: [],
};
const stackOf = (environment: string, changes: number): Review['stacks'][number] => ({
  ...{ name: `${environment}-seal`, environment, part: 'seal', wave: 2, outputs: 0, isNew: false },
  changes: Array.from({ length: changes }, () => ({
    action: 'update',
    path: 'key',
    type: 'aws_kms_key',
    attributes: [],
  })),
});
const reviewOf = (environment: string, changes: number, more: Partial<Review> = {}): Review => ({
  ...none,
  environments: [environment],
  stacks: [stackOf(environment, changes)],
  ...more,
});

/** A folder with the reviews of several jobs. */
function folderWith(...reviews: readonly Review[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'reviews-'));
  for (const review of reviews) {
    writeFileSync(join(folder, `${review.environments[0]}.json`), JSON.stringify(review));
  }
  return folder;
}

test('reviews are merged: a fact of several environments is said once, and only environments with changes are applied', async () => {
  const gains = (name: string) => ({ gains: [{ subject: 'app', text: 'read on kv/data/app', environments: [name] }] });
  const folder = folderWith(
    reviewOf('dev', 1, { ...gains('dev'), saved: { dev: '4f2a' } }),
    reviewOf('prod', 0, gains('prod')),
  );
  const { stdout } = await runProgram(['ci', 'summary', folder]);
  expect(stdout).toContain('1 of 2 stacks changes');
  expect(stdout).toContain('`npx strongroom apply dev --saved --digest 4f2a`');
  expect(stdout.match(/kv\/data\/app/g)).toHaveLength(1);
  expect((await runProgram(['ci', 'summary', folder, '--changed'])).stdout).toBe(
    '[{"environment":"dev","digest":"4f2a"}]\n',
  );
});

test('on GitLab, a merge request has one comment, which is replaced', async () => {
  const folder = folderWith(reviewOf('dev', 1));
  for (const _ of [1, 2]) expect(await runProgram(['ci', 'comment', folder], variables)).toMatchObject({ status: 0 });
  const notes = '/projects/5/merge_requests/7/notes';
  expect(requests).toEqual([`GET ${notes}`, `POST ${notes}`, `GET ${notes}`, `PUT ${notes}/1`]);
});

test('on GitLab, drift has one issue, and no change opens none', async () => {
  await runProgram(['ci', 'issue', folderWith(reviewOf('dev', 0))], variables);
  await runProgram(['ci', 'issue', folderWith(reviewOf('dev', 1))], variables);
  await runProgram(['ci', 'issue', folderWith(reviewOf('dev', 0))], variables);
  const issues = '/projects/5/issues';
  expect(requests).toEqual([`GET ${issues}`, `GET ${issues}`, `POST ${issues}`, `GET ${issues}`, `PUT ${issues}/1`]);
});

test('an issue of somebody else that begins in the same way stays as it is', async () => {
  const issues = '/projects/6/issues';
  const description = '<!-- strongroom plan -->\nFrom a stranger';
  posts.set(issues, [{ iid: 1, author: { username: 'stranger' }, description }]);
  await runProgram(['ci', 'issue', folderWith(reviewOf('dev', 1))], { ...variables, CI_PROJECT_ID: '6' });
  expect(requests).toEqual([`GET ${issues}`, `POST ${issues}`]);
});

test.each([
  ['no review', ['ci', 'summary', mkdtempSync(join(tmpdir(), 'reviews-'))], 'See why the plans failed.'],
  ['no job', ['ci', 'comment', folderWith(reviewOf('dev', 1))], 'This is no job of GitHub or GitLab'],
])('%s is one sentence', async (_, args, sentence) => {
  const { status, stderr } = await runProgram(args, { GITHUB_API_URL: '', CI_API_V4_URL: '' });
  expect(status).toBe(1);
  expect(stderr).toContain(sentence);
});

test.each(['summary', 'comment', 'issue'])(
  'ci %s refuses a file that is not a review in one sentence',
  async (name) => {
    const folder = mkdtempSync(join(tmpdir(), 'reviews-'));
    const file = join(folder, 'dev.json');
    for (const text of ['', '{"stacks": [', 'null', '[]', '{"name": "dev"}']) {
      writeFileSync(file, text);
      expect(await runProgram(['ci', name, folder], variables)).toMatchObject({
        status: 1,
        stderr: `${file} is not the output of plan --json. See why the plan failed.\n`,
      });
    }
  },
);

test('environments are applied and verified in the order of their list, up to the last one with changes', async () => {
  const names = ['dev', 'staging', 'prod', 'dr'];
  const { stdout } = await runProgram([
    'ci',
    'summary',
    folderWith(...names.map((name) => reviewOf(name, name === 'dev' ? 0 : 1))),
    '--changed',
  ]);
  expect(JSON.parse(stdout)).toEqual(names.map((environment) => ({ environment })));
});
