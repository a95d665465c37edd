import { libraryRoot } from '../../config/library';
import { parseEntries } from '../../scripts/api/entry';
import { blocks } from '../../synth/terraform-json';
import { synthesizeAll } from '../all-stacks';
import { addressesOf, manifestObjects, statesOf, workflowsOf } from './deployed';
import { commitsWith, readList } from './lists';

const releases = commitsWith('states.txt');

/** Lines of a list that are gone. A clone can have more. */
const lost = (commit: string, list: string, now: readonly string[]) =>
  readList(`${commit}/${list}.txt`)
    .trim()
    .split('\n')
    .filter((line) => !now.includes(line));

test.each(releases)('every stack of %s has its name, its bucket and its state key', (commit) => {
  expect(lost(commit, 'states', statesOf(synthesizeAll().stacks))).toEqual([]);
});

/** Addresses of a commit that no resource has or moves from, with their stacks. */
function lostAddresses(commit: string): readonly string[] {
  const now = new Set(
    synthesizeAll().stacks.flatMap((stack) =>
      [
        ...addressesOf(stack).flatMap((one) => stack.moves.history(one)),
        ...blocks(stack.json['removed']).map(({ from }) => from),
      ].map((address) => `${stack.name} ${address}`),
    ),
  );
  const before = parseEntries(readList(`${commit}/addresses.txt`)).flatMap(({ name: stacks, children }) =>
    stacks.split(' ').flatMap((stack) => children.map(({ name }) => `${stack} ${name}`)),
  );
  expect(before.length).toBeGreaterThan(1500);
  return before.filter((address) => !now.has(address));
}

test.each(releases)('every resource of %s has its Terraform address, or moves from it', (commit) => {
  // Nothing calls this service, and newer regions do not have it.
  const retired = / aws_vpc_endpoint\.endpoints_ec2messages_/;
  expect(lostAddresses(commit).filter((address) => !retired.test(address))).toEqual([]);
});

/** What an apply deletes from a state of 6bff1e3. None of it holds data, and no other resource has its name. */
const deleted = {
  'endpoints that the environment does not use':
    /-network aws_(vpc_endpoint|security_group|vpc_security_group_ingress_rule)\.endpoints_/,
  'replaced by a group of the tenant': /-tenant-[\w-]+ vault_identity_group_policies\./,
  'replaced by the policy of the namespace':
    /-vault-server kubernetes_network_policy_v1\.network-policies_default-deny_/,
  'replaced by a principal of the certificate': /-tenant-smart-dairy vault_\w+\.[\w-]+_milk-tracker-cert-manager_/,
  'only forgotten, and the values stay': /-tenant-gitops vault_generic_endpoint\.gitops_kv_platform--alertmanager_/,
  'logins of CI, which this environment does not have':
    /^local-(cluster aws_eks_access_|vault vault_aws_auth_backend_role\.ci-plan_)/,
};

test('every resource of 6bff1e3 arrives too, or is deleted for a known reason', () => {
  const gone = lostAddresses('6bff1e3');
  expect(gone.filter((address) => !Object.values(deleted).some((known) => known.test(address)))).toEqual([]);
  expect(Object.entries(deleted).filter(([, known]) => !gone.some((address) => known.test(address)))).toEqual([]);
});

test.each(releases)('every workflow of %s has its file and its name', (commit) => {
  expect(lost(commit, 'workflows', workflowsOf(libraryRoot))).toEqual([]);
});

test.each(releases)('every object that Argo CD applies from manifests/ of %s is in the same file', (commit) => {
  expect(lost(commit, 'manifests', manifestObjects(libraryRoot))).toEqual([]);
});
