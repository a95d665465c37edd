import type { VaultContents } from '../../../../checks/access/live/contents';
import { originLines } from '../../../../checks/access/live/origins';
import { liveReport } from '../../../../checks/access/live/report';
import { readingUsersOf } from '../../../../checks/access/readers';
import { alias, auth, contents, entity, group } from './sample-contents';

const app = { app: { 'kv/db': 'read' } };

/** The lines of each reader that has any, by its name. */
function lines(given: VaultContents, path = 'kv/db') {
  const report = liveReport(given, { address: 'https://vault.example', version: '2.0.1', withOrigins: true });
  const all = readingUsersOf(path, report).map(
    ({ principal, access }) => [principal.name, originLines(principal.logins, access.policies)] as const,
  );
  return Object.fromEntries(all.filter(([, found]) => found.length > 0));
}

test('every way to the deciding policy is named, and no way to another policy', () => {
  const groups = [
    group('web', { entityIds: ['ann'], policies: ['other'] }),
    group('ops', { entityIds: ['ann'], policies: ['App'] }),
    group('east', { groupIds: ['web'] }),
    group('west', { groupIds: ['web'] }),
    group('aside', { groupIds: ['web'] }),
    group('all', { groupIds: ['east', 'west', 'ops'], policies: ['app'] }),
  ];
  const auths = [auth('userpass', { 'users/ann': { token_policies: ['app'] } })];
  const entities = [entity('ann', { policies: ['app'], aliases: [alias('userpass', 'ann')] })];
  expect(lines(contents(app, { auths, entities, groups }))).toEqual({
    'entity ann': [
      'gets app from auth/userpass/users/ann',
      'gets app from the entity itself',
      'gets app from group "all", which contains its group "web" through "east" and "west"',
      'gets app from group "ops"',
      'gets app from group "all", which contains its group "ops"',
    ],
  });
});

test('a group of a directory is named, for its users and for the members of its external group', () => {
  const auths = [auth('ldap', { 'groups/dev': { policies: ['app'] }, 'users/bo': { groups: 'Dev' } }, {})];
  const groups = [group('developers', { alias: alias('ldap', 'dev'), entityIds: ['ann'] })];
  const entities = [entity('ann', { aliases: [alias('ldap', 'ann')] })];
  expect(lines(contents(app, { auths, entities, groups }))).toEqual({
    app: ['gets app from auth/ldap/groups/dev, at auth/ldap/users/bo'],
    'entity ann': ['gets app from auth/ldap/groups/dev'],
  });
});

test('a group of a child namespace has its prefix', () => {
  const child = contents(app, {
    namespace: 'shop/',
    groups: [group('guests', { policies: ['app'], groupIds: ['staff'] })],
  });
  const auths = [auth('oidc', { 'role/all': { groups_claim: 'groups' } })];
  const groups = [group('staff', { alias: alias('oidc', 'Staff') })];
  expect(lines(contents({}, { auths, groups, children: [child] }), 'shop/kv/db')).toEqual({
    'group staff': [
      'gets shop/app from group "shop/guests", which contains its external group "staff" ("Staff" at auth/oidc)',
    ],
  });
});
