import { copyFileSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { Drill } from './drill';
import { withTokens } from './persona-token';
import { Runbook } from './runbook';
import { until } from './until';

export const runbookDebugging: Drill = {
  name: 'runbook-debugging',
  steps: 'Follow the runbook for diagnostics: a lost peer, vault debug, the audit log, the log level.',
  expected: 'The personas have the permissions for every step. The log level changes on the server only, and is reset.',
  run: (world) =>
    withTokens(world, ['operator', 'admin'], async ({ operator, admin }) => {
      const runbook = await Runbook.open(world, 'debugging');
      const [standby] = await world.standbys();
      const peers = () => runbook.run('Check the peers', operator);
      await standby!.kill();
      await until(async () => (await peers()).prints('{"Healthy":false,"FailureTolerance":0}'), 30);
      await world.heal();
      (await peers()).prints(
        '{"node_id":"vault-0","leader":',
        '"leader":true',
        '"voter":true',
        '{"Healthy":true,"FailureTolerance":1}',
      );
      (await runbook.run('Run vault debug', admin)).prints('Success! Bundle written to: vault-debug', '"errors":[]');
      for (const name of ['config.json', 'metrics.json']) {
        if (statSync(join(runbook.folder, 'vault-debug', name)).size < 100) throw new Error(`${name} is empty`);
      }

      const leader = await world.nodes.leader();
      const refused = await (await world.vault(operator)).call('GET', 'sys/policies/acl/admin');
      if (refused.status !== 403) throw new Error(`operator reads policies: ${refused.status}`);
      copyFileSync(leader.auditLog('audit/audit.log'), join(runbook.folder, 'audit.log'));
      (await runbook.run('Collect the logs', admin)).prints(
        'read sys/policies/acl/admin token 1 error occurred: * permission denied',
      );

      const log = () => readFileSync(join(world.logFolder, `${leader.name}.log`), 'utf8');
      const debugLines = () => log().split('[DEBUG]').length;
      const before = debugLines();
      (await runbook.run('Raise the log level', admin, { VAULT_LOG_LEVEL: 'trace' })).prints('level of core: debug');
      // Each look at the list of mounts asks the router, which says so at this level only.
      await (await world.vault()).expect('POST', 'sys/mounts/drill-debug', { body: { type: 'kv' } });
      await (await world.vault()).expect('DELETE', 'sys/mounts/drill-debug');
      const during = debugLines();
      if (during === before) throw new Error('at the level debug the log has no line of it');
      (await runbook.run('Done', admin)).prints('level of core: info');
      return {
        happened: `The level debug added ${during - before} lines to the log. The level was info afterwards. ${runbook.summary()}`,
      };
    }),
};
