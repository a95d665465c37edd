// Preloaded by every program here: runs TypeScript without checking its types, and without source maps.
// A synthesis takes half the time that it takes with @swc-node/register, which loads the compiler of TypeScript for its options.
const { setFlagsFromString } = require('node:v8');
const { transformSync } = require('@swc/core');
const { addHook } = require('pirates');

const options = {
  swcrc: false,
  module: { type: 'commonjs' },
  jsc: { target: 'es2022', parser: { syntax: 'typescript' } },
};
addHook((code, filename) => transformSync(code, { ...options, filename }).code, { exts: ['.ts'] });

// Two thirds of each file of CDKTF and its providers are a source map, which Node would parse and keep.
addHook((code) => code.split('\n//# sourceMappingURL=', 1)[0], {
  matcher: (filename) => /node_modules.@?cdktf.(?!node_modules)/.test(filename),
  ignoreNodeModules: false,
});

// CDKTF takes the whole stack for each of its tokens, of which there are a hundred thousand, and shows none of them here.
const { captureStackTrace } = Error;
Error.captureStackTrace = (target, below) => {
  if (target instanceof Error) captureStackTrace(target, below);
};

// Node 20 optimizes functions so early that a synthesis spends a quarter of its time on it. Later versions wait longer by default.
if (process.version.startsWith('v20.')) setFlagsFromString('--interrupt-budget=675840');
