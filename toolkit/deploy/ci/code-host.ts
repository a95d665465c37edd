import { UserError } from '../../../constructs/user-error';
import { request } from '../../clients/web';
import type { Identity } from '../../identity';

/** The API of the code host that runs this job, and the names that it uses. */
interface CodeHost {
  readonly api: string;
  readonly headers: Readonly<Record<string, string>>;
  /** Comments of the pull request that this job runs for, if it runs for one. */
  readonly comments: string | undefined;
  /** Path of one of them. */
  comment(id: number): string;
  readonly issues: string;
  readonly openIssues: string;
  /** Fields of an issue: its ID in paths, and its text. */
  readonly issue: { readonly id: 'number' | 'iid'; readonly text: 'body' | 'description' };
  readonly closed: object;
  /** Fields of an entry that name its author. */
  readonly author: readonly [account: string, name: string];
  /** Account of this job. @default - the owner of its token */
  readonly account?: string;
  readonly update: 'PATCH' | 'PUT';
}

/** @see https://docs.github.com/en/rest/issues */
function github(variables: NodeJS.ProcessEnv): CodeHost {
  const { GITHUB_API_URL: api = '', GITHUB_REPOSITORY, GITHUB_REF = '', GITHUB_TOKEN } = variables;
  const issues = `repos/${GITHUB_REPOSITORY}/issues`;
  const number = /^refs\/pull\/(\d+)\//.exec(GITHUB_REF)?.[1];
  return {
    api,
    headers: { authorization: `Bearer ${GITHUB_TOKEN}` },
    comments: number && `${issues}/${number}/comments`,
    comment: (id) => `${issues}/comments/${id}`,
    issues,
    openIssues: `${issues}?state=open`,
    issue: { id: 'number', text: 'body' },
    closed: { state: 'closed' },
    author: ['user', 'login'],
    account: 'github-actions[bot]',
    update: 'PATCH',
  };
}

/** @see https://docs.gitlab.com/api/notes/ and https://docs.gitlab.com/api/issues/ */
function gitlab(variables: NodeJS.ProcessEnv): CodeHost {
  const { CI_API_V4_URL: api = '', CI_PROJECT_ID, CI_MERGE_REQUEST_IID: number, GITLAB_TOKEN = '' } = variables;
  const project = `projects/${CI_PROJECT_ID}`;
  const comments = number && `${project}/merge_requests/${number}/notes`;
  return {
    api,
    headers: { 'private-token': GITLAB_TOKEN },
    comments,
    comment: (id) => `${comments}/${id}`,
    issues: `${project}/issues`,
    openIssues: `${project}/issues?state=opened`,
    issue: { id: 'iid', text: 'description' },
    closed: { state_event: 'close' },
    author: ['author', 'username'],
    update: 'PUT',
  };
}

/** @throws UserError outside a job with a token. */
export function codeHost({ variables }: Identity): CodeHost {
  if (variables['GITHUB_API_URL'] && variables['GITHUB_TOKEN']) return github(variables);
  if (variables['CI_API_V4_URL'] && variables['GITLAB_TOKEN']) return gitlab(variables);
  throw new UserError('This is no job of GitHub or GitLab with a token in GITHUB_TOKEN or GITLAB_TOKEN.');
}

type Entry = Readonly<Record<string, unknown>>;

/** Writes the comment of a pull request, or replaces the one that it has. @param text Its first line finds it again. */
export async function writeComment(host: CodeHost, text: string): Promise<void> {
  if (!host.comments)
    throw new UserError('This job does not run for a pull request, so there is nothing to comment on.');
  const old = await find(host, `${host.comments}?`, 'body', text);
  if (old) await send(host, host.update, host.comment(Number(old['id'])), { body: text });
  else await send(host, 'POST', host.comments, { body: text });
}

/** Opens an issue, or updates the one that is open. Without changes, closes it. @param text Its first line finds it again. */
export async function writeIssue(host: CodeHost, title: string, text: string, isOpen: boolean): Promise<void> {
  const { id, text: field } = host.issue;
  const old = await find(host, `${host.openIssues}&`, field, text);
  const content = { title, [field]: text };
  if (old) await send(host, host.update, `${host.issues}/${old[id]}`, { ...content, ...(!isOpen && host.closed) });
  else if (isOpen) await send(host, 'POST', host.issues, content);
}

/** The first entry of a list that this job's account has written, and whose text begins with the same line. */
async function find(host: CodeHost, list: string, field: string, text: string): Promise<Entry | undefined> {
  const [marker = ''] = text.split('\n');
  const [author, name] = host.author;
  const account = host.account ?? ((await send(host, 'GET', 'user')) as Entry)[name];
  const isOwn = (entry: Entry) => (entry[author] as Entry | undefined)?.[name] === account;
  for (let page = 1; ; page++) {
    const entries = (await send(host, 'GET', `${list}per_page=100&page=${page}`)) as readonly Entry[];
    const found = entries.find((entry) => isOwn(entry) && String(entry[field]).startsWith(marker));
    if (found || entries.length < 100) return found;
  }
}

async function send({ api, headers }: CodeHost, method: string, path: string, body?: object) {
  const answer = await request(`${api}/${path}`, {
    method,
    headers: { ...headers, 'content-type': 'application/json' },
    ...(body && { body: JSON.stringify(body) }),
    seconds: 30,
  });
  if (!answer.ok)
    throw new UserError(`${method} ${api}/${path} failed with ${answer.status}. Check the permissions of the job.`);
  return answer.json();
}
