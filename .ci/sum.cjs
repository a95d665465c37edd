// Prints the minutes of each part, and repeats samples and failures, because people see the end of a long log. Then counts all checks.
// Arguments: the folder that .ci/run has written, and the names of its parts.
const { existsSync, readFileSync } = require('node:fs');

const [folder, ...parts] = process.argv.slice(2);
const read = (file) => (existsSync(`${folder}/${file}`) ? readFileSync(`${folder}/${file}`, 'utf8').trim() : '');
const hasFailed = (name) => read(`${name}.code`) !== '0';
const count = { passed: 0, failed: 0, skipped: 0 };
const add = (passed, failed, skipped) => {
  count.passed += passed;
  count.failed += failed;
  count.skipped += skipped;
};
const repeat = (title, message) => console.log(`FAILED ${title}: ${message.trim().slice(0, 2000)}\n`);

const times = parts.map((name) => {
  const [start, wall, ...cpu] = `${read(`${name}.time`)} ${read(`${name}.cpu`)}`.split(/\s/).map(Number);
  return { name, start, wall, cpu: cpu.reduce((sum, seconds) => sum + seconds, 0) };
});
const total = {
  name: 'all',
  start: 0,
  wall: Math.max(...times.map(({ start, wall }) => start + wall)),
  cpu: times.reduce((sum, { cpu }) => sum + cpu, 0),
};
const row = (name, cells) => console.log(name.padEnd(10) + cells.map((cell) => cell.padStart(7)).join(''));
const minutes = (seconds) => (seconds / 60).toFixed(1);
row('minutes', ['start', 'wall', 'CPU']);
for (const { name, start, wall, cpu } of [...times, total]) row(name, [start, wall, cpu].map(minutes));

const samples = parts.flatMap((name) => read(`${name}.log`).match(/^SAMPLE .*?(?=\. Left out|$)/gm) ?? []);
console.log(['', ...new Set(samples), ''].join('\n'));

const tests = JSON.parse(read('tests.json') || '{ "testResults": [] }');
add(tests.numPassedTests ?? 0, tests.numFailedTests ?? 0, (tests.numPendingTests ?? 0) + (tests.numTodoTests ?? 0));
for (const { name, message, assertionResults } of tests.testResults) {
  if (message) repeat(name, message);
  for (const { status, fullName, failureMessages } of assertionResults) {
    if (status === 'failed') repeat(fullName, failureMessages.join('\n'));
  }
}
// What fails without a failed check (types, a suite that does not load, a crash) counts as one.
const failAsWhole = (name) => {
  count.failed++;
  repeat(name, `${read(`${name}.log`).slice(-900)}\n${read(`${name}.txt`).slice(-900)}`);
};
if (hasFailed('tests') && !tests.numFailedTests) failAsWhole('tests');

for (const name of parts.filter((part) => part !== 'tests')) {
  const output = read(`${name}.txt`);
  const last = output.split('\n').at(-1);
  for (const failure of output.split(/^FAILED /m).slice(1)) repeat(name, failure.replace(last, ''));
  const counted = /^(\d+) passed, (\d+) failed, (\d+) skipped$/.exec(last);
  if (counted) add(...counted.slice(1).map(Number));
  if (hasFailed(name) && !(counted && Number(counted[2]))) failAsWhole(name);
}

console.log(`${count.passed} passed, ${count.failed} failed, ${count.skipped} skipped`);
process.exit(count.failed > 0 ? 1 : 0);
