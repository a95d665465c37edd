import type { EnvironmentContext } from '../../context';
import type { Check, CheckReport } from '../../operate/doctor/check';
import { account } from '../../operate/doctor/checks/account';
import { checkEnvironment } from '../../operate/doctor/doctor';
import { databases, hostname } from './checks/addresses';
import { approvals } from './checks/approvals';
import { clusterContents } from './checks/cluster-contents';
import { credentials } from './checks/credentials';
import { existingCluster } from './checks/existing-cluster';
import { existingVault } from './checks/existing-vault';
import { github } from './checks/github';
import { imagePlatforms } from './checks/image-platforms';
import { instanceTypes } from './checks/instance-types';
import { issuers } from './checks/issuers';
import { placeholders } from './checks/placeholders';
import { addresses, vcpus } from './checks/quotas';
import { reservedRoles } from './checks/reserved-roles';
import { roles } from './checks/roles';
import { routes } from './checks/routes';
import { bucket } from './existing/bucket';
import { sealKey } from './existing/keys';
import { vpc } from './existing/vpc';

/** Checks for things that only people can provide, in the order in which they are needed. */
const checks: readonly Check[] = [
  ...[placeholders, account, credentials, roles, reservedRoles, instanceTypes, vcpus, addresses],
  ...[bucket, vpc, sealKey],
  ...[...existingCluster, ...clusterContents, ...existingVault],
  ...[github, approvals, issuers, hostname, routes, databases, imagePlatforms],
];

/** Checks what an environment needs before its deployment. Changes nothing. */
export function preflight(context: EnvironmentContext): Promise<CheckReport> {
  return checkEnvironment(context, checks);
}
