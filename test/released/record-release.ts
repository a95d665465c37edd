// Writes the lists of what commit 5693f84 has made public, by reading and running a checkout of it. See README.md.
import { execFile, execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { type Entry, printEntries } from '../../scripts/api/entry';
import { Surface } from '../../scripts/api/surface';
import { runProgram } from '../../synth/run-program';
import { manifestObjects, sharedAddresses, statesOf, workflowsOf } from './deployed';
import { writeList } from './lists';
import { commands, inputs, outcomeOf, startSurroundings } from './runs';

const checkout = resolve(process.argv[2]!);
const read = (file: string) => readFileSync(join(checkout, file), 'utf8');
const write = (name: string, text: string) => writeList(`5693f84/${name}`, text);
const lines = (list: readonly string[]) => `${list.join('\n')}\n`;

function recordApi(): void {
  // A fork imported these types from files. They are in the import `strongroom` now.
  const types = ['type EnvironmentInput', 'type DatabaseAddress', 'type Tenant', 'type TenantProps'];
  const surface = new Surface(checkout, { strongroom: ['environments/environment.ts', 'tenants/tenant.ts'] });
  const entries = surface
    .entries(require(join(checkout, 'cli/strongroom.ts')).commandLine())
    .map((entry) =>
      entry.name === 'import strongroom'
        ? { ...entry, children: entry.children.filter(({ name }) => types.includes(name)) }
        : entry,
    );
  write('api.txt', printEntries(entries));
}

function recordDeployed(): void {
  const { stacks } = require(join(checkout, 'synth/synthesize.ts')).synthesize();
  write('states.txt', lines(statesOf(stacks)));
  write('addresses.txt', printEntries(sharedAddresses(stacks)));
  write('workflows.txt', lines(workflowsOf(checkout)));
  write('manifests.txt', lines(manifestObjects(checkout)));
}

async function recordRuns(): Promise<void> {
  const { argumentsOf, variables, stop } = await startSurroundings();
  const run = (command: string) =>
    new Promise<Entry>((done) => {
      const options = { env: { PATH: process.env['PATH'], ...variables }, maxBuffer: 2 ** 28 };
      execFile(process.execPath, ['cli/bin.js', ...argumentsOf(command)], options, (error, stdout) =>
        done(outcomeOf(command, { status: Number(error?.code ?? 0), stdout })),
      ).stdin?.end(inputs[command]);
    });
  const outcomes: Entry[] = [];
  for (const command of [...commands, 'synth --json']) outcomes.push(await run(command));
  await stop();
  write('runs.txt', printEntries(outcomes));
}

/** Changes the checkout, so that it comes last. */
function recordFork(): void {
  const examples = (page: string) =>
    [...read(`docs/${page}.md`).matchAll(/^( *)```ts\n( *import .*?)^ *```/gms)].map(([, indent, code]) =>
      code!.replace(new RegExp(`^${indent}`, 'gm'), ''),
    );
  const [[qa], [parcels, withDatabase]] = [examples('add-an-environment'), examples('add-a-tenant')];
  const answers = [
    '--account',
    '555566667777',
    '--cidr',
    '10.96.0.0/16',
    '--size',
    'medium',
    '--logins',
    'iam',
    '--yes',
  ];
  execFileSync(process.execPath, ['cli/bin.js', 'env', 'new', 'uat', ...answers]);
  const files = {
    'environments/qa.ts': qa!,
    'environments/uat.ts': read('environments/uat.ts'),
    'environments/organization.ts': read('environments/organization.ts'),
    'tenants/parcels.ts': parcels!,
    'tenants/parcels-with-database.ts': withDatabase!,
  };
  for (const [file, text] of Object.entries(files)) write(`fork/${file}.txt`, text);
}

runProgram(async () => {
  process.chdir(checkout);
  recordApi();
  recordDeployed();
  await recordRuns();
  recordFork();
});
