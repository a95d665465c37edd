import { spawnSync } from 'node:child_process';

test('a command that goes on after its step has ended does not stop the run', () => {
  const program = `
    const { Steps } = require('./cli/progress');
    const steps = new Steps();
    let late;
    steps
      .run([steps.step('first', (say) => { say('early'); late = say; }), steps.step('second', () => late('late'))])
      .then(() => process.exit(steps.failures.length));`;
  const { status } = spawnSync(process.execPath, ['-r', 'tsx/cjs', '-e', program], {
    env: { ...process.env, LISTR_FORCE_TTY: '1' },
  });
  expect(status).toBe(0);
});
