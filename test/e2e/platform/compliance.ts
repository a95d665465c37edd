import type { ListrTask } from 'listr2';
import { complianceChecks } from '../../../checks/compliance/checks';
import { poll } from '../../../toolkit/poll';
import { Logins } from '../region/logins';
import { untilHealthy } from '../region/nodes';
import type { RegionRun } from '../region/region-run';
import type { Results } from '../results';
import { until } from '../until';
import { findings, requireAll } from './findings';

/** The daily job and `strongroom doctor`, before and after changes by hand. */
export function compliance(run: RegionRun, results: Results): ListrTask[] {
  const inVault = (...args: readonly string[]) => run.kubectl(...args, '-n', 'vault');
  const bothReport = async (end: 'Complete' | 'Failed', patterns: readonly RegExp[]) => {
    const job = (
      await inVault('create', 'job', `check-${Date.now()}`, '--from=cronjob/compliance-check', '-o', 'name')
    ).trim();
    const state = () => inVault('get', job, '--output=jsonpath={.status.conditions[*].type}');
    await poll(async () => (/Complete|Failed/.test(await state()) ? {} : 'running'), 600, 2);
    requireAll(`${await state()}\n${await inVault('logs', job)}`, new RegExp(end), ...patterns);
    // The port is forwarded to vault-0, and only the leader tells its TLS settings.
    await until(async () => {
      if ((await run.deployment.vault().health()).state === 'active') return true;
      return run.root.expect('PUT', 'sys/step-down').then(() => 'vault-0 does not lead');
    });
    const { token } = await new Logins(run).oidc('oidc', 'auditor');
    return requireAll(await findings(run, 'doctor', { VAULT_TOKEN: token }), ...patterns);
  };
  return [
    results.check('compliance: the job and doctor pass on a fresh installation', () =>
      bothReport(
        'Complete',
        Object.keys(complianceChecks).map((id) => new RegExp(`^ok +${id} `, 'm')),
      ),
    ),
    results.check('compliance: the job can read no secret, and change nothing', async () => {
      const job = await new Logins(run).kubernetes('kubernetes', 'compliance-check');
      await job.isRefused('GET', 'kgc/data/api-credentials');
      await job.isRefused('DELETE', 'sys/audit/stdout');
      await job.isRefused('PUT', 'sys/policies/acl/compliance-check', { policy: '#' });
      return undefined;
    }),
    results.check('compliance: both fail for an audit device, a TLS version, a TTL and a policy', async () => {
      const config = await inVault('get', 'configmap/vault-config', '--output=json');
      await run.region.kubectl(['replace', '-f', '-'], config.replaceAll('tls12', 'tls10'));
      await inVault('delete', 'pods', '--selector=component=server');
      await untilHealthy(run);
      const { root } = run;
      const { type, options } = (await root.read('sys/audit'))['stdout/'];
      await root.expect('DELETE', 'sys/audit/stdout');
      await root.write('auth/kubernetes/role/vault-snapshot', { token_max_ttl: 7200 });
      await root.write('sys/auth/github/tune', { max_lease_ttl: '768h' });
      await root.write('sys/policies/acl/developer', { policy: 'path "kgc/*" { capabilities = ["read"] }' });
      await root.write('auth/smart-dairy/github/map/users/stranger', { value: 'admin' });
      return bothReport('Failed', [
        /failure +logins .*map\/users\/stranger is not in the program/,
        /failure +audit +only one audit sink/,
        /failure +tls .* accepts tls10/,
        /failure +logins .*vault-snapshot has token_max_ttl 7200 instead of 600/,
        /failure +logins .*auth\/github allows tokens for 2764800 s/,
        /failure +policies +developer has other rules/,
      ]).finally(() => root.write('sys/audit/stdout', { type, options }));
    }),
  ];
}
