import { join } from 'node:path';
import type { ListrTask } from 'listr2';
import { regionFolder } from '../../../region/namespaces';
import { texts } from '../../../synth/terraform-json';
import { poll } from '../../../toolkit/poll';
import { Runbook } from '../../drills/runbook';
import type { Results } from '../results';
import { untilHealthy } from './nodes';
import type { RegionRun } from './region-run';
import { deployApplication } from './shell-pod';
import { whileWriting } from './writer';

/** Runs the commands for pods of each page of docs/runbooks, in the situation that the page is for. */
export const podRunbooks: Readonly<Record<string, (run: RegionRun, runbook: Runbook) => Promise<unknown>>> = {
  async 'audit-logs'(_run, runbook) {
    prints(await runbook.runInPods('Check the volume and the uploads'), 'audit.log', 'uploaded');
  },

  async 'aws-login'(run, runbook) {
    const roles = run.stack('tenant-ecommerce').resources('vault_aws_auth_backend_role');
    const [roleArn = ''] = texts(roles[0]!.config['bound_iam_principal_arns']);
    await deployApplication(run.region, { namespace: 'ecommerce', name: 'payment-service', roleArn });
    const output = await runbook.runInPods("Check the pod's IAM role");
    prints(output, `${roleArn}\n`, `AWS_ROLE_ARN=${roleArn}`, 'AWS_WEB_IDENTITY_TOKEN_FILE=');
  },

  async certificate(run, runbook) {
    prints(await runbook.runInPods('Check the renewal'), 'Certificate is up to date');
    const pods = Array.from({ length: run.environment.vault.nodes }, (_, index) => `pod/vault-${index} reloaded`);
    prints(await runbook.runInPods('Load the new certificate'), ...pods);
    await runbook.runInPods('Get the current CA');
    const VAULT_CACERT = join(runbook.folder, 'vault-ca.crt');
    (await runbook.run('Check each node', '', { NODE: run.deployment.variables['VAULT_ADDR'], VAULT_CACERT })).prints(
      'Sealed false',
    );
  },

  async database(run, runbook) {
    const { host } = run.environment.databases['milk-tracker-prod']!;
    prints(await runbook.runInPods('Check the network', { HOST: host }), 'open');
  },

  async debugging(run, runbook) {
    const operator = run.session(await tokenOf(run, 'operator'));
    // The page lists the most frequent errors only.
    for (let count = 0; count < 50; count++) await operator.isRefused('GET', 'sys/policies/acl/admin');
    await runbook.runInPods('Collect the logs');
    (await runbook.run('Collect the logs', '')).prints(
      'read sys/policies/acl/admin token 1 error occurred: * permission denied',
    );
  },

  async 'k8s-login'(run, runbook) {
    await deployApplication(run.region, { namespace: 'milk-tracker', name: 'milk-tracker' });
    await runbook.runInPods("Check the pod's token");
    (await runbook.run("Check the pod's token", '')).prints(
      '"aud":["vault"],"sub":"system:serviceaccount:milk-tracker:milk-tracker","expired":false',
      '["default","milk-tracker-prod"]',
    );
    const binding = ['clusterrolebinding', 'vault-server-binding'];
    const before = await run.kubectl('get', ...binding, '--output=json');
    await run.kubectl('delete', ...binding);
    try {
      await leadFromFirstPod(run);
      (await runbook.run('Find the reason', await tokenOf(run, 'admin'))).prints('permission denied');
      prints(await runbook.runInPods('Find the reason'), 'login unauthorized');
    } finally {
      await run.region.kubectl(['create', '-f', '-'], before);
    }
  },

  async leaked(run, runbook) {
    await deployApplication(run.region, { namespace: 'ecommerce', name: 'payment-service' });
    prints(await runbook.runInPods('Restart the applications'), 'successfully rolled out');
    const REASON = 'INC-4711-password-in-a-log';
    const token = await tokenOf(run, 'security');
    await runbook.run('Revoke the database users', token, { REASON });
    await runbook.runInPods('audit log');
    (await runbook.run('audit log', token, { REASON })).prints(
      'update sys/leases/revoke-prefix/ecommerce-db/creds/ecommerce-readwrite',
    );
  },

  sealed: (run, runbook) =>
    whileWriting(run, async () => {
      await run.region.without('kms', async () => {
        await run.kubectl('delete', 'pod', '--namespace=vault', 'vault-2');
        const reason = await poll(
          async () => {
            const output = await runbook.runInPods('Read the log of the node');
            return /kms\.\S+\.amazonaws\.com/.test(output) ? { output } : `No log names KMS: ${output}`;
          },
          600,
          2,
        );
        if (typeof reason === 'string') throw new Error(reason);
      });
      await untilHealthy(run);
    }),

  async snapshots(_run, runbook) {
    prints(await runbook.runInPods('Done'), 'job.batch/snapshot-check condition met');
    await runbook.runInPods('Find the reason');
  },
};

export function runbooks(run: RegionRun, results: Results): ListrTask[] {
  const { VAULT_TOKEN: _, ...variables } = run.deployment.variables;
  const place = { folder: regionFolder, variables: async () => variables };
  return Object.entries(podRunbooks).map(([name, follow]) =>
    results.check(`runbook ${name}: the commands for pods work as they are written`, async () => {
      const runbook = await Runbook.open(place, name, ['kubectl']);
      await follow(run, runbook);
      runbook.checkPods();
      return undefined;
    }),
  );
}

/** Makes the pod lead to which this run connects, because the log level changes only there. */
async function leadFromFirstPod(run: RegionRun): Promise<void> {
  const selected = ['--namespace=vault', '--selector=vault-active=true', '--output=name'];
  const leads = await poll(
    async () => {
      const leader = (await run.kubectl('get', 'pods', ...selected)).trim();
      if (leader === 'pod/vault-0') return { leader };
      await run.root.expect('PUT', 'sys/step-down');
      return `${leader} leads`;
    },
    300,
    5,
  );
  if (typeof leads === 'string') throw new Error(leads);
}

/** Returns a token with the policy of a persona. */
export async function tokenOf(run: RegionRun, persona: string): Promise<string> {
  const body = { policies: [persona], ttl: '1h' };
  const { auth } = await run.root.expect('POST', 'auth/token/create-orphan', { body });
  run.secrets.push(auth.client_token);
  return auth.client_token;
}

/** @throws Error unless `output` contains all `expected` texts. */
function prints(output: string, ...expected: readonly string[]): void {
  const missing = expected.find((text) => !output.includes(text));
  if (missing) throw new Error(`The commands did not print '${missing}', but: ${output}`);
}
