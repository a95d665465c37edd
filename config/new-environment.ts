import { z } from 'zod';
import { mistakesIn } from '../constructs/explain';
import { slackChannel } from '../constructs/monitoring/alert-routes';
import { overlap, subnetOf } from '../constructs/network/cidr';
import { UserError } from '../constructs/user-error';
import { people } from '../policies/names';
import type { Environment, EnvironmentInput } from './environment';
import { isExample } from './placeholders';
import { type Project, readEnvironments } from './project';
import { offeredType, personaRole, rolesInstead } from './proposed-names';
import { parseEnvironment } from './read-environment';
import { inCommon } from './relations/sharing';
import { keyOfTag } from './schema/tags';
import { kubernetesVersions } from './versions';

const sizes = {
  small: {
    stages: ['dev'],
    nat: 'single',
    general: { instanceType: 't3.large', min: 2, max: 6 },
    vault: { nodes: 3, instanceType: 't3.medium', memoryMiB: 1024, cpuMillis: 250 },
  },
  medium: {
    stages: ['staging'],
    nat: 'single',
    general: { instanceType: 'm6i.large', min: 3, max: 6 },
    vault: { nodes: 3, instanceType: 'm6i.large' },
  },
  production: {
    stages: ['prod'],
    nat: 'perAz',
    general: { instanceType: 'm6i.xlarge', min: 3, max: 9 },
    vault: { nodes: 5, instanceType: 'm6i.large' },
  },
} as const;

const namesIn = (holders: string) => holders.split(',').map((one) => one.split('=')[0]!.trim());

const choices = z.object({
  size: z.enum(Object.keys(sizes) as [keyof typeof sizes, ...(keyof typeof sizes)[]]),
  logins: z.enum(['sso', 'iam']),
  alerts: slackChannel,
  threshold: z
    .string()
    .regex(/^[1-9]\d{0,2}$/, { error: ({ input }) => `'${input}' is not a number of holders. Write it as 3.` })
    .optional(),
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
  /** Number of holders who have to act together. @default - more than half of them; at least 2, and in production 3 */
  readonly threshold?: string;
  /** Region that gets a replica of the unseal key and copies of snapshots. @default - none */
  readonly recoveryRegion?: string;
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
  const { region } = existing.find(({ disposable }) => !disposable) ?? {};
  return {
    ...(region && { region }),
    ...(free && { cidr: free }),
    ...{ size: 'small', logins: 'sso', holders: 'ann,ben,cleo,dan,eve', alerts: 'platform-alerts' },
    ...(existing.length > 0 && existing.every(({ logins }) => !logins.oidc) && { logins: 'iam' }),
    costCentre: costCentreOf(existing)?.value ?? 'example-cost-centre',
  };
}

/** Returns the tag with the cost centre of the first environment that is in use. One in an example account is not. */
export function costCentreOf(existing: readonly Environment[]): { key: string; value: string; of: string } | undefined {
  return existing
    .filter(({ disposable, account }) => !disposable && !isExample(account))
    .map(({ name, tags }) => {
      const key = keyOfTag(tags, 'cost-centre');
      return { key, value: tags[key]!, of: name };
    })
    .find(({ value }) => !isExample(value));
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
  const roles = rolesInstead(project.organization);
  const own = { ...inputFrom(answers, costCentreOf(existing)?.key ?? 'cost-centre'), ...(roles && { roles }) };
  const environment = parseEnvironment(own, project);
  const shared = existing.flatMap((other) => {
    const kinds = new Set(inCommon(environment, other).map(([what]) => what));
    return kinds.size > 0 ? [[other.name, [...kinds]]] : [];
  });
  const input: EnvironmentInput = { ...own, ...(shared.length > 0 && { sharesWith: Object.fromEntries(shared) }) };
  return { input, environment: readEnvironments([...existing, input], project).at(-1)! };
}

function inputFrom(answers: Answers, costCentreTag: string): EnvironmentInput {
  const { name, account, region, cidr, costCentre, recoveryRegion } = answers;
  const { size, logins, alerts, holders, threshold } = choices.parse(answers);
  const { stages, nat, general, vault } = sizes[size];
  const { instanceType, ...nodes } = general;
  const shares = holders.split(',').map((one) => one.trim().split('='));
  const fingerprints = shares.map(([holder = '', key], index) => [
    holder,
    { fingerprint: key?.replaceAll(' ', '').toUpperCase() ?? exampleKey(index) },
  ]);
  const role = (persona: string) => [`arn:aws:iam::${account}:role/${personaRole(persona)}`];
  return {
    ...{ name, account, region, stages: [...stages] },
    ...(size === 'production' && { production: true }),
    network: { cidr, nat },
    cluster: {
      // The default stays behind, so that no deployed cluster is upgraded with Strongroom.
      kubernetesVersion: kubernetesVersions.at(-1)!,
      nodeGroups: { general: { instanceTypes: [offeredType(instanceType, region)], ...nodes, perZone: true } },
    },
    ...(recoveryRegion !== undefined && { seal: { recoveryRegion } }),
    recovery: {
      threshold: threshold === undefined ? majorityOf(shares.length, size === 'production') : Number(threshold),
      holders: Object.fromEntries(fingerprints),
    },
    vault: { ...vault, instanceType: offeredType(vault.instanceType, region) },
    ...(size !== 'small' && { podLogs: {} }),
    ...(alerts !== 'none' && { monitoring: { routes: { critical: { slack: alerts }, warning: { slack: alerts } } } }),
    ...(logins === 'iam' && {
      logins: { github: {}, roleArns: Object.fromEntries(people.map((persona) => [persona, role(persona)])) },
    }),
    tags: { [costCentreTag]: costCentre },
  };
}

/** @throws UserError if no threshold is safe for so few holders. */
function majorityOf(holders: number, production: boolean): number {
  const [threshold, fewest, why] = production
    ? [3, 4, 'In production, 3 must act together, also when one holder is absent.']
    : [2, 2, 'One holder must not be able to act alone.'];
  if (holders < fewest) throw new UserError(`holders: Name at least ${fewest} holders, not ${holders}. ${why}`);
  return Math.max(threshold, Math.floor(holders / 2) + 1);
}

/** A fingerprint that `preflight` reports as an example. */
function exampleKey(index: number): string {
  return (0xe1 + index).toString(16).toUpperCase().repeat(20);
}
