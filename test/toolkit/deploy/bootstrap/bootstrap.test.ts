import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stateBucket, stateKey } from '../../../../stacks/names';
import { synthesize } from '../../../../synth/synthesize';
import { fakeTerraform } from '../../../cli/fake-terraform';
import { runProgram, SECRET } from '../../../cli/run-program';
import { awsStub } from '../../../servers/aws-stub';

const folder = mkdtempSync(join(tmpdir(), 'strongroom-test-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('after an interrupted move of the state, the next run changes nothing, and deletes the local file', async () => {
  const { environments, stacks } = synthesize({ environment: 'local', outdir: join(folder, 'first') });
  const stack = stacks.find(({ name }) => name === 'local-bootstrap')!;
  const local = environments.find(({ name }) => name === 'local')!;
  const resources = stack.allResources().map(({ type, address }) => {
    return { mode: 'managed', type, name: address.slice(type.length + 1), instances: [{}] };
  });
  const state = JSON.stringify({ serial: 3, lineage: 'one', resources });
  const caller = `<R><GetCallerIdentityResult><Account>${local.account}</Account><Arn>me</Arn></GetCallerIdentityResult></R>`;
  const aws = await awsStub(() => ({
    GetCallerIdentity: { body: caller },
    GetRole: { body: '<GetRoleResponse><GetRoleResult><Role/></GetRoleResult></GetRoleResponse>' },
    [`GET /${stateBucket(local)}/${stateKey(local, stack.name)}`]: { body: state },
  }));
  const file = join(folder, '.strongroom/bootstrap/local/terraform.tfstate');
  mkdirSync(join(file, '..'), { recursive: true });
  writeFileSync(file, state);
  fakeTerraform(folder);
  const bootstrap = (...options: readonly string[]) =>
    runProgram(
      ['bootstrap', 'local', ...options],
      {
        CDKTF_OUTDIR: join(folder, 'cdktf.out'),
        PATH: `${folder}:${process.env['PATH']}`,
        AWS_ENDPOINT_URL: aws.url,
        AWS_ACCESS_KEY_ID: SECRET,
        AWS_SECRET_ACCESS_KEY: SECRET,
      },
      '',
    );
  try {
    expect(await bootstrap('--plan')).toMatchObject({ status: 0, stdout: 'Nothing to do.\n' });
    expect(existsSync(file)).toBe(true);
    expect(await bootstrap()).toMatchObject({ status: 0, stdout: 'Nothing to do.\n' });
    expect(existsSync(file)).toBe(false);
  } finally {
    await aws.stop();
  }
}, 120_000);
