import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { loadAll } from 'js-yaml';
import type { ListrTask } from 'listr2';
import { z } from 'zod';
import { authority } from '../../../region/authority';
import { clusterUrls } from '../../../region/eks';
import { Iam, sessionVariables } from '../../../region/iam';
import { ciRoleArns } from '../../../stacks/ci';
import { nameOf, platform } from '../../../stacks/names';
import { blocks } from '../../../synth/terraform-json';
import { KubernetesClient } from '../../servers/kubernetes-client';
import type { Results } from '../results';
import { checkAdmission } from './admission';
import type { RegionRun } from './region-run';

const rules = z.object({
  status: z.object({
    resourceRules: z.array(z.object({ verbs: z.array(z.string()), resources: z.array(z.string()).default([]) })),
  }),
});
const review = z.object({ status: z.object({ allowed: z.boolean() }) });
const configMaps = z.object({
  items: z.array(z.object({ metadata: z.object({ name: z.string() }), data: z.record(z.string(), z.string()) })),
});
const authorization = '/apis/authorization.k8s.io/v1';

/** What the roles of CI may do in a cluster that knows roles by their access entries. */
export function clusterAccess(run: RegionRun, results: Results): ListrTask[] {
  const { plan, apply } = ciRoleArns(run.environment);
  return [
    results.check('the cluster: who plans reads releases and no Secret, and changes nothing', async () => {
      const planner = await clusterAs(run, plan[0]!);
      const everything = rules.parse(
        await planner.create(`${authorization}/selfsubjectrulesreviews`, {
          spec: { namespace: platform.vaultNamespace },
        }),
      ).status.resourceRules;
      const wide = everything.filter(
        ({ verbs, resources }) =>
          // Whoever is let in may ask what he may do.
          !resources.every((resource) => resource.startsWith('selfsubject')) &&
          // `local` has no load balancer, so this is its way to Vault.
          resources.join() !== 'pods/portforward' &&
          (verbs.some((verb) => verb !== 'get' && verb !== 'list') ||
            resources.some((one) => /^(\*|secrets)/.test(one))),
      );
      if (wide.length > 0) throw new Error(`it may ${JSON.stringify(wide)}`);
      await isForbidden(planner.get('/api/v1/secrets'));
      await isForbidden(planner.create('/api/v1/namespaces/default/configmaps', { metadata: { name: 'planned' } }));
      await isForbidden(planner.get('/api/v1/configmaps'));
      const namespace = '--output=jsonpath={.items[*].metadata.namespace}';
      const found = await run.kubectl('get', 'configmaps', '--all-namespaces', '--selector=owner=helm', namespace);
      const namespaces = [...new Set(found.split(' '))].filter(Boolean);
      if (namespaces.length === 0) throw new Error('Helm keeps no release in a ConfigMap');
      for (const name of namespaces) {
        const path = `/api/v1/namespaces/${name}/configmaps?labelSelector=owner%3Dhelm`;
        for (const { metadata, data } of configMaps.parse(await planner.get(path)).items) {
          if (hasSecretValue(data['release']!)) throw new Error(`${metadata.name} has a Secret in it`);
        }
      }
      return `releases in ${namespaces.join(', ')}`;
    }),
    results.check("the cluster: no pod of a tenant gets onto Vault's nodes, or onto the host of another", async () =>
      checkAdmission(await clusterAs(run, apply[0]!)),
    ),
    results.check('the cluster: who applies administers it, and a role without an access entry is nobody', async () => {
      const applier = await clusterAs(run, apply[0]!);
      const all = { spec: { resourceAttributes: { group: '*', resource: '*', verb: '*' } } };
      const { status } = review.parse(await applier.create(`${authorization}/selfsubjectaccessreviews`, all));
      if (!status.allowed) throw new Error(`${apply[0]} may not do everything`);
      const stranger = await clusterAs(run, run.environment.recovery!.ceremonyRoleArn);
      await isRefused(stranger.get('/api/v1/configmaps'), ': 401 ');
      return undefined;
    }),
  ];
}

/** The session of a role, as Terraform takes it. */
export async function sessionOf(run: RegionRun, roleArn: string): Promise<NodeJS.ProcessEnv> {
  const session = await new Iam(run.environment.region).assumeRole(roleArn);
  run.secrets.push(session.secret);
  return sessionVariables(session);
}

async function clusterAs({ environment }: RegionRun, roleArn: string): Promise<KubernetesClient> {
  const iam = new Iam(environment.region);
  const { endpoint } = clusterUrls(environment.region, nameOf(environment));
  const certificateAuthority = readFileSync(authority().certificate, 'utf8');
  return new KubernetesClient({ endpoint, certificateAuthority }, iam.clusterTokenOf(await iam.assumeRole(roleArn)));
}

/** Of all that a release has put into the cluster, as Helm keeps it. */
function hasSecretValue(release: string): boolean {
  const { manifest }: { manifest: string } = JSON.parse(gunzipSync(Buffer.from(release, 'base64')).toString());
  return blocks(loadAll(manifest)).some(
    (document) => document['kind'] === 'Secret' && ('data' in document || 'stringData' in document),
  );
}

function isForbidden(asked: Promise<unknown>): Promise<void> {
  return isRefused(asked, ': 403 ');
}

/** @throws Error unless the API server answers with `status`. */
async function isRefused(asked: Promise<unknown>, status: string): Promise<void> {
  const answer = await asked.then(
    () => 'it is done',
    (error: Error) => error.message,
  );
  if (!answer.includes(status)) throw new Error(`not${status}but ${answer}`);
}
