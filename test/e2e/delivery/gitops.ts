import { equal, ok, rejects } from 'node:assert/strict';
import { createHmac, randomUUID } from 'node:crypto';
import type { ListrTask } from 'listr2';
import { manifestsOf } from '../../../synth/manifests';
import type { RegionRun } from '../region/region-run';
import type { Results } from '../results';
import { until } from '../until';
import type { Applications } from './applications';
import { push, serveRepository } from './git-server';
import { allApplications } from './settings';

const read = (run: RegionRun, namespace: string, object: string, path: string) =>
  run.kubectl('get', object, '-n', namespace, '--ignore-not-found', `--output=jsonpath={${path}}`);

/** Argo CD gets its repository while Vault refuses the store of `staging`. */
export function firstSync(apps: Applications, results: Results): ListrTask {
  const { run } = apps;
  return results.check('GitOps: Argo CD starts no application until its store is ready', async () => {
    apps.requireOperators();
    const bind = (namespace: string) =>
      run.root.write('auth/kubernetes/role/external-secrets-staging', { bound_service_account_namespaces: namespace });
    await bind('elsewhere');
    try {
      const { data } = await run.root.read('secret/data/platform/argocd');
      push(manifestsOf([run.environment], run.stacks));
      await serveRepository(data.repository_username, data.repository_password);
      await apps.rolledOut(['myapp.production', 'myapp.development']);
      equal(await read(run, 'staging', 'secretstore/vault-backend', '.status.conditions[0].status'), 'False');
      equal(await read(run, 'staging', 'deployment/myapp', '.kind'), '');
    } finally {
      await bind('staging');
    }
    await apps.rolledOut(['myapp.staging']);
    return undefined;
  });
}

/** Waits until all applications of Argo CD are as Git has them. */
export function synced(run: RegionRun): Promise<void> {
  return until(async () => {
    const states = await run.kubectl('get', 'applications', '-n', 'argocd', '--no-headers');
    return states.match(/ Synced +Healthy/g)?.length === 4 || states;
  });
}

export function gitops(apps: Applications, results: Results): ListrTask[] {
  const { run } = apps;
  return [
    results.check(
      'GitOps: a manual change is reverted, a commit is applied, and the Secret is not touched',
      async () => {
        apps.requireOperators();
        await synced(run);
        const version = () => read(run, 'production', 'secret/app-secrets', '.metadata.resourceVersion');
        const has = (object: string, path: string, value: string) =>
          until(
            async () =>
              (await read(run, 'production', object, path)) === value || `${path} of ${object} is not '${value}'`,
          );
        const before = await version();
        await run.kubectl('scale', 'deployment/myapp', '-n', 'production', '--replicas=3');
        await has('deployment/myapp', '.spec.replicas', '2');
        push({ 'manifests/local/myapp/poddisruptionbudget.yaml': '' });
        equal(await callWebhook(run, '$webhook:secret'), '400');
        equal(await callWebhook(run, (await run.root.read('secret/data/platform/argocd')).data.webhook_secret), '200');
        await has('poddisruptionbudget/myapp', '.kind', '');
        equal(await version(), before);
        return undefined;
      },
    ),
    results.check('GitOps: the first refresh after a force-sync has the new value', async () => {
      apps.requireOperators();
      const path = 'secret/data/applications/dev/myapp';
      const { data, metadata } = await run.root.read(path);
      const username = randomUUID();
      await run.root.write(path, { data: { ...data, username }, options: { cas: metadata.version } });
      // It has a hash of the annotations, so a regular refresh does not change it.
      const version = () => read(run, 'development', 'externalsecret/app-secrets', '.status.syncedResourceVersion');
      const before = await version();
      const start = Date.now();
      await run.kubectl('annotate', 'externalsecret/app-secrets', '-n', 'development', 'force-sync=1');
      await until(async () => (await version()) !== before || 'the operator has not refreshed it');
      ok(atob(await read(run, 'development', 'secret/app-secrets', '.data.username')) === username, 'the value is old');
      return `seen after ${Math.round((Date.now() - start) / 1000)} s`;
    }),
    results.check('GitOps: an application cannot leave its project, and a removed one leaves nothing', async () => {
      apps.requireOperators();
      await rejects(
        run.kubectl(
          'patch',
          'application/myapp',
          '-n',
          'argocd',
          '--type=merge',
          '--patch={"spec":{"project":"default"}}',
        ),
        /Use the project/,
      );
      const { webhook_secret: secret } = (await run.root.read('secret/data/platform/argocd')).data;
      push({ 'manifests/local/myapp-staging.yaml': '' });
      await callWebhook(run, secret);
      await until(
        async () =>
          !(await run.kubectl(
            'get',
            'deployment/myapp',
            'secret/app-secrets',
            '-n',
            'staging',
            '--ignore-not-found',
          )) || 'its objects stay',
      );
      push(manifestsOf([run.environment], run.stacks));
      await callWebhook(run, secret);
      await apps.received('myapp.staging');
      return undefined;
    }),
    results.check('GitOps: nothing is copied from another stage, or with the store of the platform', async () => {
      apps.requireOperators();
      const spec = JSON.parse(await read(run, 'development', 'externalsecret/app-secrets', '.spec'));
      const remoteRef = { key: 'applications/prod/myapp', property: 'password' };
      for (const [name, changes, reason] of [
        ['other-stage', { data: [{ secretKey: 'password', remoteRef }] }, 'Code: 403'],
        [
          'other-store',
          { secretStoreRef: { kind: 'ClusterSecretStore', name: 'vault-backend-cluster' } },
          'not allowed from namespace',
        ],
      ] as const) {
        const object = {
          apiVersion: 'external-secrets.io/v1',
          kind: 'ExternalSecret',
          metadata: { name },
          spec: { ...spec, target: { name }, ...changes },
        };
        await run.region.kubectl(['apply', '-n', 'development', '-f', '-'], JSON.stringify(object));
        await until(async () => {
          const described = await run.kubectl('describe', `externalsecret/${name}`, '-n', 'development');
          return described.includes(reason) || described;
        });
        ok(!(await read(run, 'development', `secret/${name}`, '.kind')), `${name} is copied`);
        await run.kubectl('delete', `externalsecret/${name}`, '-n', 'development');
      }
      return undefined;
    }),
  ];
}

/** Reports a push as GitHub does. @returns the HTTP status */
async function callWebhook(run: RegionRun, secret: string): Promise<string> {
  const repository = { html_url: allApplications.gitops.repository.replace(/\.git$/, ''), default_branch: 'main' };
  const body = JSON.stringify({ ref: 'refs/heads/main', repository });
  const signature = `X-Hub-Signature-256: sha256=${createHmac('sha256', secret).update(body).digest('hex')}`;
  const request = ['--header', 'X-GitHub-Event: push', '--header', signature, '--data', body];
  const options = ['--insecure', '--output', '/dev/null', '--write-out', '%{http_code}'];
  return run.callPod('argocd', 'argocd-server', 'https://pod:8080/api/webhook', ...request, ...options);
}
