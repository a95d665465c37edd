import { defineConfig } from 'vitest/config';

const shared = {
  // Without it, CDKTF takes a stack trace for each token, which doubles the CPU time of the tests.
  execArgv: ['-r', './transpile.js'],
  // With the user's folder of charts, the stacks would be other ones.
  env: { STRONGROOM_CHARTS: '' },
  globals: true,
  restoreMocks: true,
  testTimeout: 60_000,
  unstubEnvs: true,
};

/** They replace modules, or load them with other variables. */
const isolated = ['test/local/go-tool.test.ts', 'test/local/region/requirements.test.ts'];

export default defineConfig({
  test: {
    globalSetup: './test/temporary-folder.ts',
    maxWorkers: '100%',
    projects: [
      {
        test: {
          ...shared,
          name: 'program',
          include: ['test/**/*.test.ts'],
          exclude: isolated,
          // Loading CDKTF and its providers takes longer than most test files: files of one process share them.
          isolate: false,
        },
      },
      { test: { ...shared, name: 'isolated', include: isolated } },
    ],
  },
});
