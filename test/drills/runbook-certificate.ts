import { join } from 'node:path';
import { Authority } from '../servers/authority';
import type { Drill } from './drill';
import { Runbook } from './runbook';
import { until } from './until';

export const runbookCertificate: Drill = {
  name: 'runbook-certificate',
  steps: 'Follow the runbook for a rejected certificate: it expires, and a client has the CA of another Vault.',
  expected: 'The runbook identifies both causes. With a valid certificate and the right CA, clients connect.',
  async run(world) {
    const runbook = await Runbook.open(world, 'certificate');
    const { address } = await world.nodes.leader();
    const look = (environment: NodeJS.ProcessEnv = {}) =>
      runbook.run('Check each node', '', { NODE: address, ...environment });
    const reload = async (seconds?: number) => {
      world.authority.issue(world.tlsFolder, seconds);
      for (const node of world.nodes.all) node.signal('SIGHUP');
    };
    (await look()).prints('Sealed false');
    try {
      await reload(3);
      await until(async () => (await look()).prints('x509: certificate has expired'), 30);
    } finally {
      await reload();
    }
    await until(async () => (await runbook.run('Done', '', { NODE: address })).prints('{"sealed":false}'), 30);
    const { file } = new Authority(join(runbook.folder, 'other'));
    (await look({ VAULT_CACERT: file })).prints('x509: certificate signed by unknown authority');
    return { happened: `Both causes were identified. ${runbook.summary()}` };
  },
};
