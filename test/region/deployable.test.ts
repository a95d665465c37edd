import { local } from '../../environments/local';
import { deployableEnvironment } from '../../region/deployable';
import { runProgram } from '../cli/run-program';
import { example, parseEnvironment } from '../example/project';

const lasting = example.environments.filter(({ disposable }) => !disposable);
const trial = (name: string, other: object = {}) => parseEnvironment({ ...local, name, ...other });

test('without a name, up deploys local, or else the only disposable environment', () => {
  expect(deployableEnvironment([trial('trial'), trial('local')]).name).toBe('local');
  expect(deployableEnvironment([...lasting, trial('trial')]).name).toBe('trial');
  expect(deployableEnvironment([trial('trial'), trial('local')], 'trial').name).toBe('trial');
});

test('a project without a disposable environment is told how to create one, and one with two has to choose', () => {
  expect(() => deployableEnvironment(lasting)).toThrow(
    'This project has no disposable environment. Create one with npx strongroom env new local. In its file, set disposable: true',
  );
  expect(() => deployableEnvironment([trial('one'), trial('two')])).toThrow(
    "This project has no environment 'local'. Name a disposable one: npx strongroom up one, or npx strongroom up two",
  );
});

test('a name that is given is never replaced by another one', async () => {
  expect(() => deployableEnvironment([trial('trial')], 'local')).toThrow(/local/);
  expect(await runProgram(['up', 'prod'])).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(
      "'prod' is not a disposable environment. Name a disposable one: npx strongroom up local",
    ),
  });
});

test('what would fail in the middle of a deployment is refused before it, with values that work', () => {
  const holders = { ann: { fingerprint: 'E1'.repeat(20) }, ben: {} };
  const withKeys = trial('trial', { recovery: { threshold: 2, holders } });
  expect(() => deployableEnvironment([withKeys])).toThrow(/^trial: recovery\.holders: .* fingerprints of ann\.$/);
  const bare = { ...withKeys, recovery: undefined, logins: { ...withKeys.logins, oidc: undefined } };
  expect(() => deployableEnvironment([bare])).toThrow(
    /^trial: recovery: is missing.*\ntrial: logins\.oidc: is missing/,
  );
  const mended = trial('trial', {
    recovery: { threshold: 2, holders: { ann: {}, ben: {} } },
    logins: { oidc: { discoveryUrl: 'https://login.example.org' } },
  });
  expect(deployableEnvironment([mended])).toBe(mended);
});
