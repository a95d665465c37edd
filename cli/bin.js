#!/usr/bin/env node
const { existsSync } = require('node:fs');
const { join } = require('node:path');

// Node.js has it from version 22 on.
require('node:module').enableCompileCache?.();

// A reader such as head can end before the program, which then continues without output.
for (const stream of [process.stdout, process.stderr]) {
  stream.on('error', (error) => {
    if (error.code !== 'EPIPE') throw error;
  });
}

if (existsSync(join(__dirname, 'strongroom.ts'))) {
  // A clone runs its source. Its tsconfig.json resolves `strongroom` to that source too, whatever the current folder is.
  process.env.TSX_TSCONFIG_PATH = join(__dirname, '../tsconfig.json');
  import('tsx').then(() => {
    delete process.env.TSX_TSCONFIG_PATH;
    return require('./strongroom.ts').run();
  });
} else require('../dist/cli/strongroom.js').run();
