import { statSync } from 'node:fs';
import { z } from 'zod';
import { mistakesIn, shown } from '../constructs/explain';
import { text } from '../constructs/formats';
import { requireOneCopy } from '../constructs/one-copy';
import { UserError } from '../constructs/user-error';
import type { ProjectConfig } from './define-config';
import type { Environment, EnvironmentContext } from './environment';
import { configFile } from './library';
import { readEnvironment } from './read-environment';
import { sharedKeyMistakes } from './relations/existing-keys';
import { conflicts, unknownNames } from './relations/sharing';
import { distinct, keyName } from './schema/formats';
import { type Organization, organizationSchema } from './schema/organization';
import { versionOverrides } from './schema/versions';

/** A project, valid and complete. */
export interface Project extends Omit<Required<ProjectConfig>, 'organization' | 'environments'> {
  /** Absolute path of the folder with strongroom.config.ts. */
  readonly root: string;
  readonly organization: Organization;
  readonly environments: readonly Environment[];
  /** The environments as the project wrote them, in the same order. */
  readonly inputs: ProjectConfig['environments'];
  /** Mounts that the policies of CI still cover. @default - those in addresses.json */
  readonly removedMounts?: RemovedMounts;
}

/** Types of mounts by their paths, such as `shop/kv` or `auth/approle`. */
export type MountTypes = Readonly<Record<string, string>>;

/** By environment. */
export type RemovedMounts = Readonly<Record<string, MountTypes>>;

const callable = (what: string) =>
  z.custom((value) => typeof value === 'function', { error: ({ input }) => `Give ${what}, not ${shown(input)}.` });

/** Environments and the organization are checked apart, so that their mistakes begin with their names. */
const configSchema = z.strictObject({
  organization: z.looseObject({}),
  environments: z.array(z.unknown()),
  tenants: z
    .record(
      keyName(/^\w[\w-]*$/, 'a name for a tenant. Use letters, digits, - and _, for example billing.'),
      callable('the class of a tenant'),
    )
    .optional(),
  waivers: z
    .array(
      z.strictObject({ rule: z.string(), at: z.string(), reason: z.string(), owner: z.string(), expires: z.string() }),
    )
    .optional(),
  guardrails: z
    .array(
      z.looseObject({
        id: text(
          /^(?!SR-|CKV)[\w.-]+$/,
          'an ID for a guardrail of yours. Write it as ACME-01: Strongroom uses SR-, and Checkov uses CKV.',
        ),
        title: z.string(),
        why: z.string(),
        check: callable('a function'),
      }),
    )
    .refine((rules) => new Set(rules.map(({ id }) => id)).size === rules.length, {
      error: 'Two guardrails have the same ID. Give each its own.',
    })
    .optional(),
  versions: versionOverrides.optional(),
  pipelines: distinct(z.enum(['github', 'gitlab'])).optional(),
  extend: callable('a function').optional(),
});

/**
 * Validates and completes a configuration.
 *
 * @throws UserError with a line for each mistake: place, value, what is allowed.
 */
export function readProject(config: ProjectConfig, root: string): Project {
  refuse(mistakesIn(configSchema, config).map((mistake) => `${configFile}: ${mistake}`));
  requireOneCopy(config);
  refuse(mistakesIn(organizationSchema, config.organization).map((mistake) => `organization: ${mistake}`));
  const { tenants = {}, waivers = [], guardrails = [], versions = {}, pipelines = ['github'] } = config;
  const context = { organization: organizationSchema.parse(config.organization), tenants, versions };
  const environments = readEnvironments(config.environments, context);
  return {
    ...context,
    root,
    environments,
    inputs: config.environments,
    waivers,
    guardrails,
    pipelines,
    extend: config.extend ?? (() => {}),
  };
}

/**
 * Validates and completes environments, also in relation to each other.
 *
 * @throws UserError with a line for each mistake: environment, field, value, what is allowed.
 */
export function readEnvironments(inputs: readonly unknown[], context: EnvironmentContext): readonly Environment[] {
  const charts = process.env['STRONGROOM_CHARTS'];
  if (charts && !statSync(charts, { throwIfNoEntry: false })?.isDirectory()) {
    refuse([`STRONGROOM_CHARTS: '${charts}' is not a folder of charts. Create it, or unset the variable.`]);
  }
  const read = inputs.map((input) => readEnvironment(input, context));
  refuse(read.flatMap(({ mistakes }) => mistakes));
  const environments = read.flatMap(({ data }) => data ?? []);
  refuse(
    environments.flatMap((one, index) =>
      [
        ...unknownNames(one, environments),
        ...sharedKeyMistakes(one, environments),
        ...conflicts(one, environments.slice(0, index)),
      ].map(([field, sentence]) => `${one.name}: ${field}: ${sentence}`),
    ),
  );
  return environments;
}

function refuse(mistakes: readonly string[]): void {
  if (mistakes.length > 0) throw new UserError(mistakes.join('\n'));
}
