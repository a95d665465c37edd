import { spawnSync } from 'node:child_process';

test('a command that goes on after its step has ended does not stop the run', () => {
  const program = `
    const { terminal } = require('./cli/terminal/terminal');
    const { runSteps } = require('./toolkit/steps');
    let late;
    const first = { title: 'first', run: (say) => { say('early'); late = say; } };
    runSteps(terminal, [first, { title: 'second', run: () => late('late') }]).then(({ failed }) => process.exit(failed.length));`;
  const { status } = spawnSync(process.execPath, ['-r', 'tsx/cjs', '-e', program], {
    env: { ...process.env, LISTR_FORCE_TTY: '1' },
  });
  expect(status).toBe(0);
});
