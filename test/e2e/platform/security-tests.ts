import { rejects } from 'node:assert/strict';
import type { ListrTask } from 'listr2';
import { refusedObjects } from '../../../checks/scans/admission-examples';
import { untilHealthy } from '../region/nodes';
import type { RegionRun } from '../region/region-run';
import { startShellPod } from '../region/shell-pod';
import type { Results } from '../results';
import { findings, requireAll } from './findings';

/** `strongroom verify`, with and without the protections that it tests. */
export function securityTests(run: RegionRun, results: Results): ListrTask[] {
  return [
    results.check('verify: each admission rule refuses its bad examples, and Gatekeeper logs it', async () => {
      // The API server would refuse some of them first.
      const report = await without(run, ['validatingadmissionpolicybinding/host-access'], () =>
        findings(run, 'verify'),
      );
      requireAll(report, /^ok admission .* API server 0$/m, /^ok connections/m, /^ok drain/m, /^ok restore/m);
      if (!/denied admission.*look-alike-registry/.test(await gatekeeperLog(run))) throw new Error('no log');
      const left = (await run.kubectl('get', 'namespaces,pods', '-A', '--output=name')).match(/.*strongroom-verify.*/g);
      if (left) throw new Error(`it left ${left} behind`);
      return `\n${report}`;
    }),
    results.check("verify: fails without a network policy, a pod of Vault, or Velero's permissions", async () => {
      const pod = await run.vaultPod(false);
      const node = await run.kubectl('get', 'pod', pod, '-n', 'vault', '--output=jsonpath={.spec.nodeName}');
      await run.kubectl('drain', node, '--delete-emptydir-data');
      const report = await without(run, ['clusterrolebinding/velero'], () =>
        without(run, ['networkpolicy/connections', '-n', 'staging'], () => findings(run, 'verify')),
      ).finally(() => run.kubectl('uncordon', node));
      await untilHealthy(run);
      return requireAll(
        report,
        /^failure connections staging can .* can connect to staging$/m,
        /^failure drain/m,
        /^failure restore/m,
      );
    }),
    results.check('the rules that refuse nothing: one warns, and one only logs', async () => {
      const submit = (kind: string) =>
        run.region.kubectl(
          ['create', '--dry-run=server', '--warnings-as-errors', '-f', '-'],
          JSON.stringify(refusedObjects[kind]![0]).replace('"shop"', '"staging"'),
        );
      await rejects(submit('K8sPSPAutomountServiceAccountTokenPod'), /Warning: \[k8spspautomount/);
      await submit('K8sImageDigests');
      const logged =
        /"constraint_kind":"K8sImageDigests".*"constraint_action":"dryrun".*"resource_namespace":"staging"/;
      if (!logged.test(await gatekeeperLog(run))) throw new Error('no log');
      return undefined;
    }),
    results.check(
      'no pod starts in default, and Pod Security refuses root in the namespace of an application',
      async () => {
        const refusal = (attempt: Promise<string>) => attempt.catch((error: Error) => error.message);
        requireAll(
          await refusal(startShellPod(run.region, { name: 'lost', namespace: 'default', labels: {} })),
          /exceeded quota/,
        );
        const root = run.kubectl('run', 'root', '-n', 'production', '--image=any', '--privileged');
        return requireAll(await refusal(root), /violates PodSecurity.*privileged.*runAsNonRoot/);
      },
    ),
  ];
}

function gatekeeperLog(run: RegionRun): Promise<string> {
  return run.kubectl('logs', '-n', 'gatekeeper-system', '--selector=control-plane=controller-manager', '--tail=-1');
}

/** Deletes an object of the cluster during `work`. @param object Arguments of kubectl. */
export async function without<T>(run: RegionRun, object: readonly string[], work: () => Promise<T>): Promise<T> {
  const saved = await run.kubectl('get', ...object, '--output=json');
  await run.kubectl('delete', ...object);
  return work().finally(() => run.region.kubectl(['create', '-f', '-'], saved));
}
