import type { ComplianceCheck } from '../../../../checks/compliance/check';
import { complianceChecks } from '../../../../checks/compliance/checks';
import { complianceJobName } from '../../../../constructs/compliance/compliance-job';
import type { Declared } from '../../../../constructs/compliance/declared';
import { synthesize } from '../../../../synth/synthesize';
import type { SynthesizedStack } from '../../../../synth/synthesized-stack';
import { blocks } from '../../../../synth/terraform-json';
import { VaultRefusal } from '../../../clients/vault';
import { connectToVault } from '../../../clients/vault-connection';
import type { Check, CheckContext } from '../check';

/** The checks of the daily job. */
export const compliance: readonly Check[] = Object.values(complianceChecks).map(asCaller);

/** Runs a check with the token of the caller. */
export function asCaller({ id, why, run }: ComplianceCheck): Check {
  return {
    id,
    why,
    persona: 'auditor',
    run: async (context) => {
      const { stacks, now } = context;
      const { vault } = await connectToVault(context);
      const read = (path: string) =>
        vault.expect('GET', path).catch(async (error) => {
          // A standby does not forward the request for the server's configuration.
          if (error instanceof VaultRefusal && error.status === 307)
            return JSON.parse(String(await vault.transfer('GET', path)));
          if (!(error instanceof VaultRefusal && error.status === 404)) throw error;
        });
      return run(read, declaredIn(stacks) ?? withoutJob(context), now);
    },
  };
}

function declaredIn(stacks: readonly SynthesizedStack[]): Declared | undefined {
  const [text] = stacks
    .flatMap((stack) => stack.resources('kubernetes_config_map_v1'))
    .flatMap(({ config }) => blocks(config['data'])[0]?.['expected.json'] ?? []);
  return text === undefined ? undefined : JSON.parse(String(text));
}

/** What the job would expect in an environment that leaves it out, apart from its own policy and role. */
function withoutJob({ project, environment }: CheckContext): Declared {
  const declared = declaredIn(synthesize({ project, environments: [{ ...environment, compliance: true }] }).stacks);
  return JSON.parse(JSON.stringify(declared), (key, value) => (key === complianceJobName ? undefined : value));
}
