import { mkdtempSync, writeFileSync } from 'node:fs';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { listen } from '../../../../region/listen';
import type { Review } from '../../../../toolkit/review/plan/review';
import { runProgram } from '../../../cli/run-program';
import { restoreAfterEach } from '../../../conditions';

/** The end-to-end run has the same for GitHub. */

const requests: string[] = [];
const posts = new Map<string, object[]>();
/** What was written last. */
let last: Readonly<Record<string, string>>;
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
    if (sent) last = JSON.parse(sent);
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
restoreAfterEach();
beforeEach(() => {
  requests.splice(0);
  process.env['STRONGROOM_ENVIRONMENTS'] = 'dev';
});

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

describe('an environment without a review', () => {
  const all = { STRONGROOM_ENVIRONMENTS: '' };
  const toApply = async (folder: string) =>
    JSON.parse((await runProgram(['ci', 'summary', folder, '--changed'], all)).stdout).map(
      ({ environment }: Record<string, string>) => environment,
    );

  test.each([undefined, '', '{"stacks": [', 'null', '[]', '{"name": "dev"}'])(
    'is shown as missing beside the others, if its file has %j',
    async (content) => {
      const folder = folderWith(reviewOf('dev', 1), reviewOf('prod', 0), reviewOf('dr', 0));
      if (content !== undefined) writeFileSync(join(folder, 'staging.json'), content);
      expect(await runProgram(['ci', 'comment', folder], { ...variables, ...all })).toMatchObject({ status: 0 });
      expect(last['body']).toMatch(
        /^<!-- strongroom plan -->\n\n### The review of `staging` is missing\n.*### 1 of 3 stacks changes/s,
      );
    },
  );

  test('keeps the issue about drift open', async () => {
    const own = { ...variables, ...all, CI_PROJECT_ID: '8' };
    await runProgram(['ci', 'issue', folderWith(reviewOf('dev', 1))], own);
    await runProgram(['ci', 'issue', folderWith(reviewOf('dev', 0))], own);
    expect(last).toEqual({
      title: 'Not all environments can be planned',
      description: expect.stringContaining('`staging`, `prod`, `dr` is missing'),
    });
  });

  test('replaces the comment of the commit before, also if all plans have failed', async () => {
    expect(await runProgram(['ci', 'comment', folderWith()], variables)).toMatchObject({ status: 1 });
    expect(last['body']).toContain('The review of `dev` is missing');
    expect(last['body']).not.toContain('0 of');
  });

  test('does not stop the apply of earlier environments', async () => {
    expect(await toApply(folderWith(reviewOf('dev', 1)))).toEqual(['dev']);
  });

  test.each([
    ['no review', []],
    ['a failed plan', [reviewOf('staging', 0, { stacks: [{ ...stackOf('staging', 0), problem: 'It failed.' }] })]],
    ['unknown access', [reviewOf('staging', 1, { accessUnknown: ['staging'] })]],
  ])('stops the apply of later environments: %s', async (_, staging) => {
    const folder = folderWith(reviewOf('dev', 1), ...staging, reviewOf('prod', 1, { saved: { prod: '4f2a' } }));
    expect(await toApply(folder)).toEqual(['dev']);
    expect((await runProgram(['ci', 'summary', folder], all)).stdout).toContain('This run does not apply `prod`');
  });
});

test('STRONGROOM_ENVIRONMENTS limits the pipelines, but does not change their order', async () => {
  const list = (STRONGROOM_ENVIRONMENTS: string) =>
    runProgram(['list', 'environments', '--json'], { STRONGROOM_ENVIRONMENTS });
  expect((await list(' prod, dev\n')).stdout).toBe('["dev","prod"]\n');
  expect(await list('dev prd')).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/'prd' is not .* Use dev, staging, prod, dr,/),
  });
});

test('decisions that are too long for a comment are in the summary, and the comment says so', async () => {
  const losses = Array.from({ length: 2000 }, (_, index) => ({
    subject: `tenant-shop/key-${index}`,
    text: 'vault_mount is deleted',
    environments: ['dev'],
  }));
  const folder = folderWith(reviewOf('dev', 1, { losses }));
  expect(await runProgram(['ci', 'summary', folder])).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('key-1999'),
  });
  expect(await runProgram(['ci', 'comment', folder], variables)).toMatchObject({ status: 0 });
  expect(last['body']).toContain('Read it in the summary of the run');
});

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

describe('a changed stack that the pipeline does not apply', () => {
  const notApplied = [{ name: 'dev-tenant-shop', environment: 'dev', part: 'tenant-shop', reason: 'changed' }] as const;

  test('opens the issue about drift', async () => {
    await runProgram(['ci', 'issue', folderWith(reviewOf('dev', 0, { notApplied }))], {
      ...variables,
      CI_PROJECT_ID: '9',
    });
    expect(requests).toContain('POST /projects/9/issues');
    expect(last).toEqual({ title: 'dev: not as main says', description: expect.stringContaining('`tenant-shop`') });
  });

  test('holds back no environment', async () => {
    const folder = folderWith(reviewOf('dev', 1, { notApplied }), reviewOf('prod', 1));
    const { stdout } = await runProgram(['ci', 'summary', folder, '--changed']);
    expect(JSON.parse(stdout)).toEqual([{ environment: 'dev' }, { environment: 'prod' }]);
  });

  test('is named in a comment that has no room for the review', async () => {
    const gains = [{ subject: 'app', text: 'read '.repeat(15_000), environments: ['dev'] }];
    await runProgram(['ci', 'comment', folderWith(reviewOf('dev', 0, { notApplied, gains }))], variables);
    expect(last['body']).toMatch(/`dev-tenant-shop`.*too long/s);
  });
});
