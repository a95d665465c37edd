import { equal, ok } from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Say } from '../e2e/results';
import { HOME } from '../home';
import { awsVariables } from '../servers/moto';
import { blocksOf } from './disaster-recovery';
import type { Drill, Observed } from './drill';
import { withTokens } from './persona-token';
import { overSlowLine, type Speeds } from './slow-line';
import { snapshotBucket } from './snapshot-bucket';
import { typeCommands } from './type-commands';
import type { World } from './world';

const MB = 1e6;
const MAX_MEMORY_MB = 300;
const MOUNT = 'slow-restore';
const CANARY = `${MOUNT}/canary`;

/** The upload takes longer than the 30 s after which Vault stops reading by default. */
export const slowRestore = restoreOf('slow-restore', 12, { up: 0.3 * MB, down: 10 * MB });

/** Each transfer also takes longer than the 90 s that Vault gives a request. */
export const largeRestore: Drill = {
  ...restoreOf('large-restore', 1000, { up: 8 * MB, down: 8 * MB }),
  onDemand: true,
};

function restoreOf(name: string, megabytes: number, speeds: Speeds): Drill {
  return {
    name,
    steps: `Save a snapshot of ${megabytes} MB. Verify and restore it with the commands of docs/operation/disaster-recovery.md, over a line that uploads ${speeds.up / MB} MB per second.`,
    expected: `Vault accepts the slow upload, and has the data of the snapshot. No command needs ${MAX_MEMORY_MB} MB of memory.`,
    async run(world, say) {
      await snapshotBucket(world);
      await (await world.vault()).expect('POST', `sys/mounts/${MOUNT}`, { body: { type: 'kv' } });
      try {
        await fill(world, megabytes, say);
        const { port } = await world.nodes.leader();
        return await withTokens(world, ['break-glass'], ({ 'break-glass': token }) =>
          overSlowLine(port, speeds, (slow) => saveAndRestore(world, `https://127.0.0.1:${slow}`, token, say)),
        );
      } finally {
        await (await world.vault()).call('DELETE', `sys/mounts/${MOUNT}`, { seconds: 300 });
      }
    },
  };
}

/** Vault encrypts what it stores, so these values do not shrink in a snapshot. */
async function fill(world: World, megabytes: number, say: Say): Promise<void> {
  const vault = await world.vault();
  const body = { value: 'x'.repeat(MB / 2) };
  for (let index = 0; index < 2 * megabytes; index++) {
    say(`${index / 2} of ${megabytes} MB written`);
    await vault.expect('PUT', `${MOUNT}/${index}`, { body, seconds: 60 });
  }
  await vault.expect('PUT', CANARY, { body: { value: 'saved' } });
}

async function saveAndRestore(world: World, VAULT_ADDR: string, VAULT_TOKEN: string, say: Say): Promise<Observed> {
  const [peaks, recorder] = [join(world.folder, 'peaks.txt'), join(world.folder, 'record-peak.cjs')];
  writeFileSync(peaks, '');
  const record = `require('node:fs').appendFileSync(${JSON.stringify(peaks)}, process.resourceUsage().maxRSS + '\\n')`;
  writeFileSync(recorder, `process.on('exit', () => ${record});`);
  const { PATH } = process.env;
  const env = {
    ...{ PATH, HOME, ...awsVariables(world.aws.url), ...(await world.variables()), VAULT_ADDR, VAULT_TOKEN },
    ...{ VAULT_TOKEN_RESTORED: world.rootToken, NODE_OPTIONS: `--require ${JSON.stringify(recorder)}` },
  };
  say('save');
  const saved = JSON.parse(await typeCommands('npx strongroom snapshot save local --json', env));
  await (await world.vault()).expect('PUT', CANARY, { body: { value: 'lost' }, seconds: 60 });

  say('verify and restore');
  const [block = ''] = blocksOf('Restore an earlier snapshot', 1);
  const lines = block.replaceAll(' prod', ' local').replaceAll('20261122_010000', saved.name);
  const start = Date.now();
  await typeCommands(lines.replace(/--canary \S+/, `--canary ${CANARY}`), env, 'RESTORE\n');
  const seconds = (Date.now() - start) / 1000;
  equal((await (await world.vault()).expect('GET', CANARY)).data.value, 'saved');
  const peak = Math.round((Math.max(...readFileSync(peaks, 'utf8').split('\n').map(Number)) * 1024) / MB);
  ok(peak > 0 && peak < MAX_MEMORY_MB, `a command needed ${peak} MB of memory`);
  return {
    happened: `${Math.round(saved.bytes / MB)} MB were restored, with at most ${peak} MB of memory.`,
    figures: [{ what: 'verified and restored', seconds: [seconds] }],
  };
}
