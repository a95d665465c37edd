import type { ListrTask } from 'listr2';
import { regionFolder } from '../../../region/namespaces';
import { ChangedCheckout } from '../changed-checkout';
import type { Results } from '../results';
import type { Logins } from './logins';
import type { RegionRun } from './region-run';

/** A grant inside Vault is planned, reviewed and applied. Then the service reads the secret. */
export function reviewedGrant(run: RegionRun, results: Results, logins: Logins): ListrTask[] {
  return [
    results.check('a reviewed grant is applied: Terraform plans what test/e2e/reviewed-change.md says', async () => {
      const user = () => logins.kubernetes('kubernetes', 'ecommerce-user-service');
      const secret = 'ecommerce/data/payment-service/api-keys';
      await (await user()).isRefused('GET', secret);
      const change = new ChangedCheckout(regionFolder, {
        ...run.deployment.variables,
        VAULT_TOKEN: (await logins.jwt('github', 'ci-apply')).token,
      }).commitExample();
      try {
        await change.hasExpectedComment('--save');
        const { VAULT_TOKEN } = change.env;
        change.env['VAULT_TOKEN'] = '';
        const refusal = await change.run(1, 'apply', 'local', '--saved', '--yes');
        if (!refusal.includes('needs a token for Vault')) throw new Error(refusal);
        change.env['VAULT_TOKEN'] = VAULT_TOKEN;
        await change.run(0, 'apply', 'local', 'network', 'seal', 'tenant-ecommerce', '--saved', '--yes');
      } finally {
        change.remove();
      }
      await (await user()).read(secret);
      return undefined;
    }),
  ];
}
