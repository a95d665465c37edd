import { z } from 'zod';
import { mistakesIn } from '../constructs/explain';
import { slackChannel } from '../constructs/monitoring/alert-routes';
import { overlap, subnetOf } from '../constructs/network/cidr';
import { UserError } from '../constructs/user-error';
import { people } from '../policies/names';
import type { Environment, EnvironmentInput } from './environment';
import { type Project, readEnvironments } from './project';
import { parseEnvironment } from './read-environment';
import { inCommon } from './relations/sharing';

const sizes = {
  small: {
    stages: ['dev'],
    nat: 'single',
    general: { instanceTypes: ['t3.large', 't3a.large'], min: 2, max: 4 },
    vault: { nodes: 3, instanceType: 't3.medium', memoryMiB: 1024, cpuMillis: 250 },
  },
  medium: {
    stages: ['staging'],
    nat: 'single',
    general: { instanceTypes: ['m6i.large', 'm6a.large'], min: 3, max: 6 },
    vault: { nodes: 3 },
  },
  production: {
    stages: ['prod'],
    nat: 'perAz',
    general: { instanceTypes: ['m6i.xlarge', 'm6a.xlarge'], min: 3, max: 9 },
    vault: { nodes: 5 },
  },
} as const;

const namesIn = (holders: string) => holders.split(',').map((one) => one.split('=')[0]!.trim());

const choices = z.object({
  size: z.enum(Object.keys(sizes) as [keyof typeof sizes, ...(keyof typeof sizes)[]]),
  logins: z.enum(['sso', 'iam']),
  alerts: slackChannel,
  holders: z
    .string()
    .regex(/^[^\s=,]+(=[^=,]+)?(,\s*[^\s=,]+(=[^=,]+)?)*$/, {
      error: ({ input }) => `'${input}' is not a list of holders. Write it as ann=<fingerprint>,ben=<fingerprint>.`,
    })
    .refine((list) => new Set(namesIn(list)).size === namesIn(list).length, {
      error: ({ input }) => `'${input}' has two holders of the same name. Give each a name of their own.`,
    }),
});

/** What a person decides about a new environment. Everything else follows from it, or has a default. */
export interface Answers {
  readonly name: string;
  readonly account: string;
  readonly region: string;
  /** Range of the VPC. */
  readonly cidr: string;
  /** `small`, `medium` or `production`. */
  readonly size: string;
  /** How people log in to Vault: `sso`, or `iam` for IAM roles. */
  readonly logins: string;
  /** Names and OpenPGP fingerprints, as `ann=<fingerprint>,ben=<fingerprint>`. A name alone gets an example, which `preflight` reports. */
  readonly holders: string;
  /** Slack channel, or `none`. */
  readonly alerts: string;
  /** Asked for only if no other environment has one. */
  readonly costCentre: string;
}

/** Proposals for answers that others can also have, and a range that nobody has. */
export function proposals(existing: readonly Environment[]): Partial<Answers> {
  const taken = existing.flatMap(({ cluster, network }) => [
    ...[network.cidr, cluster.serviceCidr],
    ...[...network.clientCidrs, ...network.databaseCidrs],
  ]);
  const free = Array.from({ length: 256 }, (_, index) => subnetOf('10.0.0.0/8', 8, index)).find(
    (block) => !taken.some((other) => overlap(block, other)),
  );
  const { region, tags } = existing.find(({ disposable }) => !disposable) ?? {};
  const costCentre = tags?.['cost-centre'];
  return {
    ...(region && { region }),
    ...(free && { cidr: free }),
    ...{ size: 'small', logins: 'sso', holders: 'ann,ben,cleo,dan,eve', alerts: 'platform-alerts' },
    ...(existing.length > 0 && existing.every(({ logins }) => !logins.oidc) && { logins: 'iam' }),
    ...(costCentre && { costCentre }),
  };
}

/**
 * Returns what the file of a new environment has to say, and its complete form. `sharesWith` has what it shares with each of the others.
 *
 * @throws UserError with a line for each mistake, also in relation to the existing environments.
 */
export function newEnvironment(answers: Answers, project: Project) {
  const existing = project.environments;
  const mistakes = mistakesIn(choices, answers);
  if (mistakes.length > 0) throw new UserError(mistakes.join('\n'));
  const own = inputFrom(answers);
  const environment = parseEnvironment(own, project);
  const shared = existing.flatMap((other) => {
    const kinds = new Set(inCommon(environment, other).map(([what]) => what));
    return kinds.size > 0 ? [[other.name, [...kinds]]] : [];
  });
  const input: EnvironmentInput = { ...own, ...(shared.length > 0 && { sharesWith: Object.fromEntries(shared) }) };
  return { input, environment: readEnvironments([...existing, input], project).at(-1)! };
}

function inputFrom({ name, account, region, cidr, costCentre, ...answers }: Answers): EnvironmentInput {
  const { size, logins, alerts, holders } = choices.parse(answers);
  const { stages, nat, general, vault } = sizes[size];
  const shares = holders.split(',').map((one) => one.trim().split('='));
  const fingerprints = shares.map(([holder = '', key], index) => [
    holder,
    { fingerprint: key?.replaceAll(' ', '').toUpperCase() ?? exampleKey(index) },
  ]);
  const role = (persona: string) => [`arn:aws:iam::${account}:role/vault/${persona}`];
  return {
    ...{ name, account, region, stages: [...stages] },
    ...(size === 'production' && { production: true }),
    network: { cidr, nat },
    cluster: { nodeGroups: { general: { ...general, instanceTypes: [...general.instanceTypes] } } },
    recovery: {
      threshold: Math.max(size === 'production' ? 3 : 2, Math.floor(shares.length / 2) + 1),
      holders: Object.fromEntries(fingerprints),
    },
    vault,
    ...(alerts !== 'none' && { monitoring: { routes: { critical: { slack: alerts }, warning: { slack: alerts } } } }),
    ...(logins === 'iam' && {
      logins: { github: {}, roleArns: Object.fromEntries(people.map((persona) => [persona, role(persona)])) },
    }),
    tags: { 'cost-centre': costCentre },
  };
}

/** A fingerprint that `preflight` reports as an example. */
function exampleKey(index: number): string {
  return (0xe1 + index).toString(16).toUpperCase().repeat(20);
}
