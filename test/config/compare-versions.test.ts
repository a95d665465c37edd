import { compareVersions, isOlder } from '../../config/compare-versions';

test.each([
  ['2.0.4', '2.0.10'],
  ['v1.21.1+ent', '2'],
  ['1.9', '1.35'],
  ['2.0', '2.1.0'],
  ['1.35.8-20260930', '1.35.8-20261002'],
  ['1.35.8-20261002', '1.35.10-20260930'],
  ['v1.20.4-eksbuild.2', 'v1.20.4-eksbuild.10'],
  ['2026.01.09', '2026.02.01'],
])('%s is older than %s', (older, newer) => {
  expect([compareVersions(older, newer), compareVersions(newer, older)]).toEqual([-1, 1]);
  expect([isOlder(older, newer), isOlder(newer, older)]).toEqual([true, false]);
});

test.each([
  ['2.0.4+ent.hsm', '2.0.4-ent'],
  ['2.0.4', '2.0.4-1'],
  ['1.11.0-rc1', '1.11'],
  ['v1.35.0-eks-4096722', '1.35'],
])('%s is the same release as %s', (version, other) => {
  expect([compareVersions(version, other), compareVersions(other, version)]).toEqual([0, 0]);
});

test.each(['2', '2.0', '2.0-ent', 'latest', 'build-1'])('the tag %s can stand for 2.0.4', (tag) => {
  expect([isOlder(tag, '2.0.4'), isOlder('2.0.4', tag)]).toEqual([false, false]);
});
