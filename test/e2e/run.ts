import { suggestion } from '../../constructs/suggestion';
import { runProgram } from '../../synth/run-program';
import { checkAccount } from './account';
import { checkCeremonies } from './ceremonies';
import { checkWorkflow } from './check-workflow';
import { allApplications, withoutOperators } from './delivery/settings';
import { checkExisting } from './existing/existing';
import { checkInRegion } from './in-region';
import { deployWithCdktf } from './package/cdktf-deploy';
import { checkPackage } from './package/package';
import { wholePlatform } from './platform/settings';
import { checkReleased } from './released/run';
import { Results } from './results';
import { prepareRunFolder } from './run-folder';
import { checkScans } from './scans';
import { checkUp } from './up';
import { checkVaultStacks } from './vault/vault';

runProgram(async () => {
  // The first part sends the clients of AWS in this process to an emulator.
  const env = { ...process.env };
  const results = new Results();
  const parts: Readonly<Record<string, () => Promise<unknown>>> = {
    package: () => checkPackage(results, env, (project) => deployWithCdktf(results, project)),
    account: () => checkAccount(results),
    ceremonies: () => checkCeremonies(results),
    scans: () => checkScans(results),
    existing: () => checkExisting(results),
    vault: () => checkVaultStacks(results),
    up: () => checkUp(results, env),
    region: () => checkInRegion('region', results, env),
    size: () => checkInRegion('size', results, env),
    platform: () => checkInRegion('platform', results, env, wholePlatform),
    delivery: async () =>
      (await checkInRegion('delivery', results, env, allApplications)) ||
      checkInRegion('delivery', results, env, withoutOperators),
    shared: () => checkInRegion('shared', results, env, {}),
    released: () => checkReleased(results),
    check: () => checkWorkflow(results, env),
  };
  const [known, wanted] = [Object.keys(parts), process.argv.slice(2)];
  const unknown = wanted.find((name) => !known.includes(name));
  if (unknown) throw new Error(`The run has no part '${unknown}'. ${suggestion(unknown, known)}`);
  prepareRunFolder();
  // `check` repeats `scans`, and `released` needs a checkout.
  for (const name of wanted.length > 0 ? wanted : known.filter((name) => name !== 'check' && name !== 'released')) {
    await parts[name]!().catch((error: Error) => results.failures.push(error.message));
  }
  results.end();
});
