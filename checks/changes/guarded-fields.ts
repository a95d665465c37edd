// Fields behind the policies of keys, buckets and secrets, and behind CI's own login. CI cannot change these.
import type { Environment } from '../../config/environment';
import { isExample } from '../../config/placeholders';
import { nameOf } from '../../stacks/names';
import { type FixedField, isSetOrRemoved } from './fixed-field';

/** Without a break-glass role, every role can change the policies, except those of CI. */
const guardOf = (role: unknown) => (role ? `as ${role}` : 'as an administrator');

const applyGuarded = ({ name, seal }: Environment, stacks: string) =>
  `Approve the change. Before you merge it, run this ${guardOf(seal.breakGlassRoleArn)}: npx strongroom apply ${name} ${stacks}`;

const bootstrap = ({ name }: Environment) =>
  `Approve the change. Before you merge it, run this as an administrator: npx strongroom bootstrap ${name}`;

const recoverySteps = (environment: Environment) => [
  bootstrap(environment),
  `Then, ${guardOf(environment.seal.breakGlassRoleArn)}: npx strongroom apply ${environment.name} seal`,
  ...(environment.recovery
    ? [
        `If Vault is initialized, update the login of the holders, as break-glass: npx strongroom apply ${environment.name} vault`,
      ]
    : []),
];

const retention = (name: string, value: FixedField['value'], allows?: FixedField['allows']): FixedField => ({
  name,
  stack: 'snapshots',
  value,
  ...(allows && { allows }),
  why: 'CI cannot change how long a bucket keeps its objects. Those that exist keep their locks.',
  steps: (environment) => [applyGuarded(environment, 'snapshots')],
});

/** An environment cannot be bootstrapped with an example in these fields. */
const hasExample = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.values(value).some(hasExample) : isExample(String(value));

const holdersOf = ({ recovery }: Environment, field: 'fingerprint' | 'readerRoleArn') =>
  Object.fromEntries(Object.entries(recovery?.holders ?? {}).map(([name, holder]) => [name, holder[field] ?? null]));

const namesIn = (recovery: unknown) => Object.keys((recovery as { holders?: object } | null)?.holders ?? {});

export const guardedFields: readonly FixedField[] = [
  {
    name: 'production',
    stack: 'snapshots',
    value: ({ production }) => production,
    why: 'It sets the locks of the buckets, which CI cannot change, and the class of the flow logs, which nobody can.',
    steps: (environment) =>
      environment.existing.network
        ? [applyGuarded(environment, 'snapshots')]
        : [
            `Export the flow logs that you need. As break-glass, delete them: aws logs delete-log-group --log-group-name /strongroom/${nameOf(environment)}/flow-logs`,
            applyGuarded(environment, 'network snapshots'),
          ],
  },
  {
    name: 'seal.breakGlassRoleArn',
    stack: 'snapshots',
    value: ({ seal }) => seal.breakGlassRoleArn,
    why: 'CI cannot change the policies of the keys, the buckets and the recovery shares.',
    steps: (environment, before) => [
      `Approve the change. Before you merge it, run this ${guardOf(before)}: npx strongroom bootstrap ${environment.name}`,
      `Then, with the same role: npx strongroom apply ${environment.name} seal snapshots`,
    ],
  },
  retention('snapshots.retentionDays', ({ snapshots }) => snapshots.retentionDays),
  retention('snapshots.weeklyRetentionDays', ({ snapshots }) => snapshots.weeklyRetentionDays),
  retention('backup.retentionDays', ({ backup }) => (backup ? backup.retentionDays : undefined), isSetOrRemoved),
  // In production, it is also the lock of the audit logs.
  retention(
    'logRetentionDays',
    ({ logRetentionDays }) => logRetentionDays,
    (_, __, { production }) => !production,
  ),
  {
    name: 'backup',
    stack: 'snapshots',
    value: ({ backup }) => backup !== false,
    allows: (_, now) => now === true,
    covers: /^snapshots\/backups\//,
    why: 'S3 refuses to delete the bucket of the backups until their retention is over.',
    steps: ({ name }) => {
      const terraform = `terraform -chdir=cdktf.out/stacks/${name}-snapshots`;
      return [
        `Approve the change. Before you merge it: npx strongroom synth && ${terraform} init`,
        `Take the buckets and their keys out of the state: ${terraform} state list | grep '\\.backups_' | xargs ${terraform} state rm`,
        'When the buckets are empty, delete them and their keys as break-glass.',
      ];
    },
  },
  {
    name: 'recovery',
    stack: 'seal',
    value: (environment) =>
      environment.recovery && {
        threshold: environment.recovery.threshold,
        holders: holdersOf(environment, 'fingerprint'),
      },
    // Without one of its holders, an apply would also delete the secret of that share.
    allows: (before, now) => hasExample(before) && namesIn(before).every((name) => namesIn(now).includes(name)),
    covers: /^seal\/recovery-shares\//,
    why: 'Vault would keep its old shares, and CI cannot change who reads them.',
    steps: (environment) => [
      ...recoverySteps(environment),
      ...(environment.recovery
        ? [`If Vault is initialized, replace the shares: npx strongroom recovery rotate ${environment.name}`]
        : []),
    ],
  },
  {
    name: 'recovery.roles',
    stack: 'seal',
    // The underscore is in no name of a holder.
    value: (environment) =>
      environment.recovery && {
        _ceremony: environment.recovery.ceremonyRoleArn,
        ...holdersOf(environment, 'readerRoleArn'),
      },
    // The row above refuses other holders.
    allows: (before, now) => {
      const was = new Map(Object.entries(before ?? {}));
      return Object.entries(now ?? {}).every(([name, role]) => (was.get(name) ?? role) === role);
    },
    why: 'CI cannot change who reads and writes the recovery shares.',
    steps: recoverySteps,
  },
  {
    name: 'logins.github',
    value: ({ logins, issuers }) => logins.github && { ...logins.github, issuer: issuers.github },
    // Without it, the auth method is removed, which is refused with its own steps.
    allows: (before, now) => isSetOrRemoved(before, now) || hasExample(before),
    why: 'CI could no longer log in to apply this change.',
    steps: (environment) => [
      bootstrap(environment),
      `Then, as break-glass: npx strongroom apply ${environment.name} vault`,
    ],
  },
];
