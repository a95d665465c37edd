import { code, plain } from '../markdown-text';
import type { Copy } from './copies';
import type { Login } from './logins';
import type { AccessReport, PrincipalReport } from './report';

/** The sentence by which a page is known to be generated. */
export const pageMark = '`npx strongroom access --write` writes this page.';

const throughAws =
  'A role that administers the cluster can log in as every service account. Whoever can assume a role, or change who can, has its access.';

const throughKubernetes =
  'Whoever can read Secrets in a namespace can read its copies. Whoever can create pods there can also read its volumes.';

/** For each deliverer: the kind of object it creates, and the permissions an attacker gains by taking it over. */
const deliverers: Readonly<Record<Copy['by'], readonly [creates: string, can: string]>> = {
  'Vault Secrets Operator': ['Secret', 'read and change every Secret, log in as every service account'],
  'External Secrets Operator': [
    'Secret',
    'read and change every Secret, log in with the service accounts of its stores',
  ],
  'cert-manager': ['Secret', 'read and change every Secret, log in as the workloads that get certificates'],
  'CSI driver': ['volume', 'read every Secret, log in as every service account, act as root on its nodes'],
  'Vault Agent': ['volume', 'do only what the workload of its pod can'],
};

/** The report for people. Each fact has a line, so that pull requests show what changes. */
export function pageOf({ environment, iamRoles, principals, rules, copies, unread }: AccessReport): string {
  const escalating = principals.filter(({ escalations }) => escalations.length > 0);
  const lines = [
    ...[`# Access inside Vault: ${environment}`, ''],
    `Computed from the policies and logins of all stacks. ${pageMark}`,
    `${principals.length} principals, ${rules} rules; ${escalating.length} can escalate privileges.`,
    ...(iamRoles.length > 0 ? ['', '## Who has access through AWS', '', throughAws, '', '### IAM roles', ''] : []),
    ...iamRoles.map(({ arn, access }) => `- ${code(arn)}: ${access.map(plain).join(', ')}`),
    ...(copies.length > 0 ? ['', '## Copies in Kubernetes', '', throughKubernetes] : []),
    ...[...new Set(copies.map(({ by }) => by))]
      .sort()
      .flatMap((by) => ['', `### ${by}`, '', `- can, with its own permissions: ${deliverers[by][1]}`]),
    ...[...new Set(copies.map(({ namespace }) => namespace))].flatMap((namespace) => [
      ...['', `### Namespace ${code(namespace)}`, ''],
      ...copies
        .filter((copy) => copy.namespace === namespace)
        .map(
          ({ secret, path, fields, by }) =>
            `- has the ${deliverers[by][0]} ${code(secret)} from ${code(path)}, by ${by}: ${fields.map(plain).join(', ')}`,
        ),
    ]),
    ...['', '## Who can escalate privileges'],
    ...escalating.flatMap(({ name, escalations }) => [
      ...['', `### ${code(name)}`, ''],
      ...escalations.map(({ power, paths }) => `- can ${power}: ${paths.map(code).join(', ')}`),
    ]),
    ...(unread.length > 0 ? ['', '## Secrets that nobody can read', '', '### Nobody', ''] : []),
    ...unread.map((path) => `- can read ${code(path)}: unread secret`),
    ...['', '## Principals'],
    ...principals.flatMap(principalLines),
  ];
  return `${lines.join('\n')}\n`;
}

function principalLines({ name, logins, access }: PrincipalReport): readonly string[] {
  return [
    ...['', `### ${code(name)}`, ''],
    ...(logins.length > 0 ? logins.map(loginLine) : ['No login has these policies.', '']),
    ...access.flatMap(({ path, capabilities, limits, reaches }) => [
      `- ${code(path)}: ${[...capabilities, ...limits.map(plain)].join(', ')}`,
      ...reaches.map((reached) => `  - ${code(reached)}`),
    ]),
  ];
}

function loginLine({ at, bound, policies, defaultPolicy }: Login): string {
  const given = [...policies, ...(defaultPolicy ? ['default'] : [])].map((name) => `policy ${code(name)}`);
  return `- logs in at ${code(at)}: ${[...given, ...bound.map(plain)].join(', ')}`;
}
