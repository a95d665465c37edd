import { imagePlatforms } from '../../../../toolkit/deploy/preflight/checks/image-platforms';
import { checkContext } from '../../../check-context';
import { resource, stackOf } from '../../../checks/guardrails/findings';
import { restoreAfterEach } from '../../../conditions';
import { parseEnvironment } from '../../../example/project';
import { smallEnvironment } from '../../../stacks/small-project';

restoreAfterEach();

const index = (...architectures: readonly string[]) => ({
  manifests: architectures.map((architecture) => ({ platform: { os: 'linux', architecture } })),
});
const documents: Readonly<Record<string, object>> = {
  'registry-1.docker.io/v2/hashicorp/vault/manifests/2.0.4': index('amd64', 'arm64'),
  'registry-1.docker.io/v2/library/alpine/manifests/3': index('arm64', 'amd64'),
  'mirror.test:5000/v2/copy/docker.io/app/manifests/1': { config: { digest: 'sha256:c0' } },
  'mirror.test:5000/v2/copy/docker.io/app/blobs/sha256:c0': { os: 'linux', architecture: 'amd64' },
  'quay.io/v2/app/manifests/sha256:d1': index('amd64', 's390x'),
};

/** Registries that demand a token without a login, and one that demands a login. */
async function registry(url: string, { headers }: RequestInit): Promise<Response> {
  if (url === 'https://auth.test/token?service=registry&scope=pull') return Response.json({ token: 'anonymous' });
  const refusal = (challenge: string) => new Response('', { status: 401, headers: { 'WWW-Authenticate': challenge } });
  if (url.startsWith('https://private.test/')) return refusal('Basic realm="https://private.test/"');
  if (new Headers(headers).get('Authorization') !== 'Bearer anonymous') {
    return refusal('Bearer realm="https://auth.test/token",service="registry",scope="pull"');
  }
  const document = documents[url.replace('https://', '')];
  return document ? Response.json(document) : new Response('', { status: 404 });
}

function run(vault: string, general: string, images: readonly string[], part = 'platform') {
  process.env['no_proxy'] = process.env['NO_PROXY'] = '*';
  jest.spyOn(globalThis, 'fetch').mockImplementation(registry);
  const groups = {
    general: { instance_types: [general] },
    vault: { instance_types: [vault], taint: [{ key: 'dedicated' }] },
  };
  const stacks = [
    stackOf({ resource: { aws_eks_node_group: groups } }, 'cluster'),
    stackOf(resource('kubernetes_job_v1', { container: images.map((image) => ({ image })) }), part),
  ];
  return imagePlatforms.run(
    checkContext({
      environment: parseEnvironment(smallEnvironment),
      stacks,
      variables: {},
      now: new Date(),
    }),
  );
}

test('images with an index for both architectures pass', async () => {
  expect(await run('m7g.large', 'm6i.large', ['docker.io/hashicorp/vault:2.0.4', 'alpine:3'])).toEqual({
    verdict: 'ok',
    found: '2 images for linux/arm64',
  });
});

test('a copy of one platform, and an index without arm64, are failures', async () => {
  const images = ['mirror.test:5000/copy/docker.io/app:1', 'quay.io/app:1@sha256:d1'];
  expect(await run('m7g.large', 't4g.large', [...images, 'alpine:3'])).toMatchObject({
    verdict: 'failure',
    found: images.map((image) => `${image} lacks linux/arm64`).join('; '),
  });
});

test('a registry that demands a login is a warning', async () => {
  expect(await run('m7g.large', 't4g.large', ['private.test/app:1', 'alpine:3'])).toMatchObject({
    verdict: 'warning',
    found: 'cannot read 1 of 2 images without a login, for example private.test/app:1 (status 401)',
  });
});

test('no registry is asked about images that run on x86-64 only', async () => {
  expect(await run('m6i.large', 't3.large', ['private.test/app:1'])).toMatchObject({ verdict: 'ok' });
  expect(await run('m7g.large', 't3.large', ['private.test/app:1'], 'tenant-shop')).toMatchObject({ verdict: 'ok' });
});
