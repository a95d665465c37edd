import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { providers } from '../../../config/versions';
import type { Block } from '../../../synth/terraform-json';
import { Terraform } from '../../../toolkit/clients/terraform';
import { withCluster } from '../../servers/api-server';
import { Authority } from '../../servers/authority';
import type { KubernetesClient } from '../../servers/kubernetes-client';
import { requireEmpty } from '../plan-gaps';
import { environmentName, folderFor, releasedStack } from './released';

type Resources = Record<string, Record<string, Block>>;

const releasedVersion = '2.38.0';
const parts = ['platform', 'vault-server', 'admission', 'gitops', 'monitoring', 'operations'];
const namespaces = 'kubernetes_namespace_v1';
const webhooks = 'kubernetes_validating_webhook_configuration_v1';

/** What a cluster without controllers would never report. */
const withoutWaiting: Readonly<Record<string, Block>> = {
  kubernetes_job_v1: { wait_for_completion: false },
  kubernetes_service_v1: { wait_for_load_balancer: false },
};

/** Applies the released resources of Kubernetes with the released provider. Today's provider must plan no change. */
export function kubernetesUpgrade(): Promise<string> {
  const resource = releasedResources();
  const tls = folderFor('tls');
  new Authority(folderFor('authority')).issue(tls);
  return withCluster(folderFor('api-server'), tls, async ({ client, kubeconfig }) => {
    const stack = { name: 'kubernetes', directory: folderFor('kubernetes') };
    const terraform = new Terraform({}, folderFor('logs'));
    const use = (version: string) => {
      const configuration = {
        terraform: { required_providers: { kubernetes: { source: 'hashicorp/kubernetes', version } } },
        provider: { kubernetes: { config_path: kubeconfig } },
        resource,
      };
      writeFileSync(join(stack.directory, 'main.tf.json'), JSON.stringify(configuration));
      return terraform.init(stack);
    };
    await use(releasedVersion);
    const controller = setInterval(() => acceptQuotas(client).catch(() => {}), 1000);
    await terraform.apply(stack).finally(() => clearInterval(controller));
    await use(providers.kubernetes);
    const plan = await terraform.plan(stack);
    return `${plan.resource_changes!.length} resources of ${Object.keys(resource).length} types: ${requireEmpty(plan)}`;
  });
}

/** All namespaces, and one resource of each other type from each stack. References are constants here. */
function releasedResources(): Resources {
  const all: Resources = {};
  for (const part of parts) {
    const text = JSON.stringify(releasedStack(`${environmentName}-${part}`)?.['resource']);
    const resources: Resources = JSON.parse(text.replace(/(?<!\$)\$\{[^}]*\}/g, 'released'));
    for (const [type, named] of Object.entries(resources).filter(([type]) => type.startsWith('kubernetes_'))) {
      const some = Object.entries(named).slice(0, type === namespaces ? undefined : 1);
      all[type] = { ...all[type], ...Object.fromEntries(some) };
    }
  }
  const addresses = (types: readonly string[]) =>
    types.flatMap((type) => Object.keys(all[type]!).map((id) => `${type}.${id}`));
  // Nothing answers the webhook, so it comes last.
  const earlier = { [namespaces]: [], [webhooks]: Object.keys(all).filter((type) => type !== webhooks) };
  for (const [type, named] of Object.entries(all)) {
    const depends_on = addresses(earlier[type as keyof typeof earlier] ?? [namespaces]);
    for (const [id, config] of Object.entries(named)) named[id] = { ...config, ...withoutWaiting[type], depends_on };
  }
  return all;
}

/** The provider waits until a controller has copied a quota into its status. */
async function acceptQuotas(client: KubernetesClient): Promise<void> {
  const { items } = (await client.get('/api/v1/resourcequotas')) as { readonly items: readonly Quota[] };
  for (const quota of items.filter(({ status }) => !status?.hard)) {
    const path = `/api/v1/namespaces/${quota.metadata.namespace}/resourcequotas/${quota.metadata.name}/status`;
    await client.replace(path, { ...quota, status: { hard: quota.spec.hard } });
  }
}

interface Quota {
  readonly metadata: { readonly name: string; readonly namespace: string };
  readonly spec: { readonly hard: Block };
  readonly status?: { readonly hard?: Block };
}
