// Writes the lists of a release, by reading and running this checkout. See README.md.
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { libraryRoot } from '../../config/library';
import { UserError } from '../../constructs/user-error';
import { type Entry, parseEntries, printEntries } from '../../scripts/api/entry';
import { reportFile } from '../../scripts/api/report';
import { recordFile } from '../../synth/record';
import { runProgram } from '../../synth/run-program';
import { synthesize } from '../../synth/synthesize';
import { manifestObjects, sharedAddresses, statesOf, workflowsOf } from './deployed';
import { writeList } from './lists';
import { newProjectFiles } from './record-project';
import { storedData } from './record-stored';
import { commands, inputs, outcomeOf, startSurroundings } from './runs';

const lines = (list: readonly string[]) => `${list.join('\n')}\n`;

async function outcomes(): Promise<readonly Entry[]> {
  const { argumentsOf, variables, stop } = await startSurroundings();
  const run = (command: string) =>
    new Promise<Entry>((done) => {
      const options = { env: { PATH: process.env['PATH'], ...variables }, maxBuffer: 2 ** 28 };
      execFile(process.execPath, ['cli/bin.js', ...argumentsOf(command)], options, (error, stdout) =>
        done(outcomeOf(command, { status: Number(error?.code ?? 0), stdout })),
      ).stdin?.end(inputs[command]);
    });
  const entries: Entry[] = [];
  for (const command of [...commands, 'synth --json']) entries.push(await run(command));
  await stop();
  return entries;
}

runProgram(async () => {
  const [commit = '', tarball] = process.argv.slice(2);
  if (!/^[\da-f]{7,}$/.test(commit) || !tarball)
    throw new UserError('Give the commit of this checkout, and its tarball from npm pack.');
  const write = (name: string, content: string | Buffer) => writeList(`${commit}/${name}`, content);
  const { stacks } = synthesize();
  write('api.txt', printEntries(parseEntries(readFileSync(reportFile, 'utf8'))));
  write('states.txt', lines(statesOf(stacks)));
  write('addresses.txt', printEntries(sharedAddresses(stacks)));
  write('workflows.txt', lines(workflowsOf(libraryRoot)));
  write('manifests.txt', lines(manifestObjects(libraryRoot)));
  write(`${recordFile}.gz`, gzipSync(readFileSync(recordFile)));
  write('stored.json', `${JSON.stringify(await storedData(stacks), null, 2)}\n`);
  write('runs.txt', printEntries(await outcomes()));
  for (const [path, text] of await newProjectFiles(tarball)) write(`project/${path}.txt`, text);
});
