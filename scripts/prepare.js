// npm runs this to pack, and to install from Git or from a folder. It also runs it after `npm ci` in a clone, which needs no build.
const { join, relative } = require('node:path');

const { npm_command: command, INIT_CWD: from = '.' } = process.env;
const isInClone = !relative(join(__dirname, '..'), from).startsWith('..');
if (command === 'pack' || command === 'publish' || !isInClone) {
  require('tsx/cjs');
  require('./build.ts');
}
