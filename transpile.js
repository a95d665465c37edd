// Preloaded by every program here: runs TypeScript without checking its types, and without source maps.
// It keeps compiled code in node_modules/.cache/strongroom, one entry for each file. Node 20 has no such cache.
const { hash } = require('node:crypto');
const { mkdirSync, readFileSync, statSync, writeFileSync } = require('node:fs');
const Module = require('node:module');
const { join, relative } = require('node:path');
const { deserialize, serialize, setFlagsFromString } = require('node:v8');
const { Script } = require('node:vm');
const { crc32 } = require('node:zlib');

const cache = join(__dirname, 'node_modules/.cache/strongroom');
const compilers = hash(
  'sha1',
  `${process.version} ${require('@swc/core/package.json').version} ${readFileSync(__filename)}`,
);
const options = {
  swcrc: false,
  module: { type: 'commonjs' },
  jsc: { target: 'es2022', parser: { syntax: 'typescript' } },
};
const uncached = [];

/** @param version Changes with the file. */
function load(module, file, version, toJavaScript) {
  const filename = relative(__dirname, file);
  const entry = { path: `${cache}/${filename.replace(/[\\/]/g, '+')}`, version: `${compilers} ${version}` };
  const { code = Module.wrap(toJavaScript().replace(/^#!.*/, '')), cachedData } = read(entry);
  const script = new Script(code, { filename, cachedData });
  if (!cachedData || script.cachedDataRejected) uncached.push({ entry, code, script });
  script.runInThisContext().call(module.exports, module.exports, requireFor(module), module, file, module.path);
}

/** V8 crashes on damaged code. */
const digestOf = ({ version }, data) => hash('sha1', `${crc32(data)} ${version}`);

function read(entry) {
  try {
    const content = readFileSync(entry.path);
    const [digest, data] = [content.subarray(0, 40), content.subarray(40)];
    return String(digest) === digestOf(entry, data) ? deserialize(data) : {};
  } catch {
    return {};
  }
}

/** CDKTF and zod import these, but rarely use them. They are loaded at their first use. */
const rarelyUsed = new Set([
  'archiver',
  'json-stable-stringify',
  'semver',
  '../locales/index.cjs',
  './from-json-schema.cjs',
]);
/** Exports by what was imported. Node would look for the file again in each folder that imports it. */
const imported = new Map();

function requireFor(module) {
  const owner = /.*node_modules.(@[^/]+.)?[^/]+/.exec(module.path)?.[0];
  const required = (id) => {
    if (owner && rarelyUsed.has(id)) return lazily(() => module.require(id));
    const key = id[0] === '.' ? join(module.path, id.replace(/\.$/, './')) : `${owner} ${id}`;
    if (!imported.has(key)) imported.set(key, module.require(id));
    return imported.get(key);
  };
  return Object.assign(required, {
    main: process.mainModule,
    resolve: (id) => Module.createRequire(module.filename).resolve(id),
  });
}

function lazily(exported) {
  return new Proxy(() => {}, {
    get: (_, name) => name === '__esModule' || exported()[name],
    apply: (_, __, args) => exported()(...args),
  });
}

const loadJavaScript = require.extensions['.js'];
require.extensions['.js'] = (module, file) => {
  if (!/node_modules.(@cdktf.provider-|cdktf\b|constructs\b|zod\b.*cjs$|js-yaml)/.test(file))
    return loadJavaScript(module, file);
  // These files have 25 MB, of which two thirds are source maps.
  const { size, ctimeMs } = statSync(file);
  load(module, file, `${size} ${ctimeMs}`, () =>
    readFileSync(file, 'utf8').replace(/\n\/\/# sourceMappingURL=.*\s*$/, ''),
  );
};
require.extensions['.ts'] = (module, filename) => {
  const source = readFileSync(filename, 'utf8');
  load(module, filename, source, () => require('@swc/core').transformSync(source, { ...options, filename }).code);
};

// At the end, because V8 compiles a function when it is first called.
process.on('exit', () => {
  try {
    // With sudo, it would leave files that the owner cannot delete.
    if (statSync(__dirname).uid !== process.geteuid()) return;
    for (const { entry, code, script } of uncached) {
      mkdirSync(cache, { recursive: true });
      const data = serialize({ code, cachedData: script.createCachedData() });
      writeFileSync(entry.path, Buffer.concat([Buffer.from(digestOf(entry, data)), data]));
    }
  } catch {
    // The program also works without a cache.
  }
});

// CDKTF takes the whole stack for each of its tokens, of which there are a hundred thousand, and shows none of them here.
const { captureStackTrace } = Error;
Error.captureStackTrace = (target, below) => {
  if (target instanceof Error) captureStackTrace(target, below);
};

// Node 20 optimizes functions so early that a synthesis spends a quarter of its time on it. Later versions wait longer by default.
if (process.version.startsWith('v20.')) setFlagsFromString('--interrupt-budget=675840');
// Most objects of a synthesis live until its end. While the heap is small, V8 collects garbage often and finds little.
setFlagsFromString('--semi-space-growth-factor=16');
