import { request } from './web';

const accepted = [
  'application/vnd.oci.image.index.v1+json',
  'application/vnd.docker.distribution.manifest.list.v2+json',
  'application/vnd.oci.image.manifest.v1+json',
  'application/vnd.docker.distribution.manifest.v2+json',
].join(', ');

interface Platform {
  readonly os?: string;
  readonly architecture?: string;
}

/** An index of several platforms, or the manifest of one. */
interface Manifest {
  readonly manifests?: readonly { readonly platform?: Platform }[];
  readonly config?: { readonly digest: string };
}

/**
 * Returns the platforms of a container image, such as `linux/arm64`. It reads the registry without a login.
 *
 * @throws Error if the registry does not answer, or refuses.
 * @see https://github.com/opencontainers/distribution-spec/blob/main/spec.md#pulling-manifests
 */
export async function platformsOf(image: string): Promise<readonly string[]> {
  const [, host = 'docker.io', name = '', tag = 'latest', digest] =
    /^(?:([^/]*[.:][^/]*)\/)?([^:@]+)(?::([^@]+))?(?:@(.+))?$/.exec(image) ?? [];
  const repository =
    host === 'docker.io'
      ? `https://registry-1.docker.io/v2/${name.includes('/') ? name : `library/${name}`}`
      : `https://${host}/v2/${name}`;
  const { manifests, config } = await read<Manifest>(`${repository}/manifests/${digest ?? tag}`);
  const platforms = manifests?.map(({ platform = {} }) => platform) ?? [
    await read<Platform>(`${repository}/blobs/${config?.digest}`),
  ];
  return platforms.map(({ os, architecture }) => `${os}/${architecture}`);
}

/** Public registries demand a token too, which everybody gets at the address in their refusal. */
async function read<Body>(url: string): Promise<Body> {
  const answer = await request(url, { headers: { Accept: accepted } });
  const challenge = (answer.status === 401 && answer.headers.get('www-authenticate')) || '';
  const { realm, ...query } = Object.fromEntries(
    [...challenge.matchAll(/(\w+)="([^"]*)"/g)].map((one) => one.slice(1)),
  );
  if (!/^bearer /i.test(challenge) || !realm?.startsWith('https://')) return bodyOf(answer);
  const { token, access_token } = await bodyOf<Record<string, string>>(
    await request(`${realm}?${new URLSearchParams(query)}`),
  );
  return bodyOf(
    await request(url, { headers: { Accept: accepted, Authorization: `Bearer ${token ?? access_token}` } }),
  );
}

async function bodyOf<Body>(answer: Response): Promise<Body> {
  if (!answer.ok) throw new Error(`status ${answer.status}`);
  return (await answer.json()) as Body;
}
