import { UserError } from '../../constructs/user-error';
import { steps } from '../../toolkit/deploy/init/ceremony';
import { keyTable } from '../../toolkit/deploy/init/confirm-keys';
import { type CeremonyPreview, type InitOptions, init, previewInit } from '../../toolkit/deploy/init/init';
import type { CeremonyRecord } from '../../toolkit/deploy/init/record';
import { counted, table } from '../../toolkit/text';
import { environmentContext } from '../context';
import { colour } from '../terminal/colour';

interface Options extends InitOptions {
  readonly dryRun?: boolean;
  readonly json?: boolean;
}

export async function initCommand(name: string, options: Options): Promise<void> {
  const context = environmentContext(name);
  if (options.dryRun) return showSteps(await previewInit(context, options), options.json);
  const { record, recordPath, undeclared } = await init(context, options);
  if (options.json) console.log(JSON.stringify({ ...record, undeclared }, null, 2));
  else report(record, recordPath);
  if (undeclared.length > 0) {
    const found = undeclared.map((object) => `\n- ${object}`).join('');
    throw new UserError(
      `Vault has what its stack does not declare. Find out who created it, and delete it before Vault gets secrets:${found}`,
    );
  }
}

function showSteps({ phase, holders }: CeremonyPreview, json = false): void {
  if (json) {
    const keys = holders.map(({ name, fingerprint, owner }) => ({ name, fingerprint, owner }));
    console.log(JSON.stringify({ phase, steps, holders: keys }, null, 2));
    return;
  }
  console.log(phase === 'new' ? 'All checks passed. The steps are:' : `The ceremony has ${phase}. Its steps are:`);
  for (const [index, step] of Object.values(steps).entries()) console.log(`  ${index + 1}. ${step}`);
  if (phase === 'new') console.log(keyTable(holders));
}

function report(record: CeremonyRecord, path: string): void {
  const { environment, vaultVersion, threshold, shares = [], login, rootRevokedAt } = record;
  const rows = shares.map(({ holder, fingerprint, secret }) => [holder, fingerprint, secret]);
  console.log(table(['holder', 'fingerprint', 'secret'], rows));
  console.log(
    `Vault ${vaultVersion} of ${environment} is initialized. Its root token was revoked at ${rootRevokedAt}.`,
  );
  console.log(`${threshold} of ${counted(shares.length, 'share')} can generate a new one.`);
  if (login && 'proven' in login) console.log(`Tested login: ${login.proven}`);
  else console.log(colour.yellow(`No login was tested: ${login?.unproven}`));
  console.log(`Keep the record ${path} with the audit logs. It has no secrets.`);
}
