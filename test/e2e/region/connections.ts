import type { Region } from '../../../region/region';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { poll } from '../../../toolkit/poll';
import { table } from '../../../toolkit/text';
import { type AllowedConnections, allowedConnections, type Labels, namespaceLabel } from './allowed-connections';
import { type Attempt, addressIn, TestNetwork } from './test-network';

/** Port that no policy allows. */
const OTHER_PORT = 8443;

/**
 * Tries the connections that network policies allow, and for each of them one like it that none allows.
 *
 * @returns a table of them.
 * @throws Error that lists the connections with another outcome.
 */
export async function tryConnections(region: Region, stacks: readonly SynthesizedStack[]): Promise<string> {
  // No pod can start in `default`.
  const allowed = allowedConnections(stacks).filter(({ pods }) => pods.namespace[namespaceLabel] !== 'default');
  const network = new TestNetwork(
    region,
    allowed.flatMap(({ ports }) => ports),
  );
  try {
    const tried = await Promise.all(allowed.map((one) => attemptsFor(one, network)));
    const attempts = tried.flatMap((one) => one.attempts);
    const wrong = await poll(async () => (await network.unexpected(attempts)) || attempts, 300, 1);
    if (typeof wrong === 'string') throw new Error(wrong);
    const rows = allowed.map(({ policy, ports, ...connections }, index) => [
      policy === 'connections' ? `${connections.pods.namespace[namespaceLabel]}/*` : policy,
      describe(connections),
      ports.length > 2 ? `${ports[0]} +${ports.length - 1}` : ports.join(' '),
      tried[index]!.refused,
    ]);
    return `\n${table(['policy', 'allows', 'ports', 'refused'], rows)}`;
  } finally {
    await network.close();
  }
}

/** @returns attempts, and a description of the one that is refused. */
async function attemptsFor(
  { pods, direction, peer, ports }: AllowedConnections,
  network: TestNetwork,
): Promise<{ readonly refused: string; readonly attempts: readonly Attempt[] }> {
  const stranger = await network.stranger();
  if (direction === 'from' && peer) {
    const from = 'block' in peer ? addressIn(peer.block) : await network.client(peer);
    if ('block' in peer) await network.serve(`${from}:${OTHER_PORT}`);
    const address = await network.addressOf(pods);
    const possible = ports.map((port) => ({ from, to: `${address}:${port}`, works: true }));
    const refused = { ...possible[0]!, from: stranger.pod, works: false };
    return { refused: 'another namespace', attempts: [...possible, refused] };
  }
  const from = await network.client(pods);
  /** The same connection from a pod without policies shows that a policy is the reason. */
  const refuse = (to: string) => [
    { from, to, works: false },
    { from: stranger.pod, to, works: true },
  ];
  if (!peer) return { refused: 'everything', attempts: refuse(`${stranger.address}:${stranger.port}`) };
  const isBlock = 'block' in peer;
  const address = isBlock ? addressIn(peer.block) : await network.addressOf(peer);
  const possible = ports.map((port) => ({ from, to: `${address}:${port}`, works: true }));
  const excluded = isBlock && peer.except[0];
  const [refused, to] = excluded
    ? [`address in ${excluded}`, `${addressIn(excluded)}:${ports[0]}`]
    : isBlock
      ? [`port ${OTHER_PORT}`, `${address}:${OTHER_PORT}`]
      : ['another pod', `${stranger.address}:${ports[0]}`];
  if (isBlock) for (const one of [...possible.map((attempt) => attempt.to), to]) await network.serve(one);
  return { refused, attempts: [...possible, ...refuse(to)] };
}

function describe({ direction, peer }: Pick<AllowedConnections, 'direction' | 'peer'>): string {
  if (!peer) return 'nothing';
  if ('block' in peer) return `${direction} ${peer.block}`;
  const { [namespaceLabel]: name, ...namespaceLabels } = peer.namespace;
  const namespace = name ?? `namespaces ${lastOf(namespaceLabels)}`;
  return `${direction} ${namespace}${Object.keys(peer.labels).length > 0 ? `, pods ${lastOf(peer.labels)}` : ''}`;
}

/** The most specific label. */
function lastOf(labels: Labels): string {
  return Object.entries(labels).at(-1)!.join('=');
}
