/** @type {import('jest').Config} */
module.exports = {
  // Jest's own runner would load CDKTF and its providers again for each file, which takes longer than most files run.
  runner: 'jest-light-runner/child-process',
  roots: ['<rootDir>/test'],
  testMatch: ['**/*.test.ts'],
  maxWorkers: '100%',
  transform: {},
  globalSetup: './test/temporary-folder.js',
  // Loads TypeScript, as for every other program of a clone.
  setupFiles: ['./test/loader.mjs'],
  setupFilesAfterEnv: ['./test/setup.ts'],
};
