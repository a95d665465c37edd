import * as s from '../../../index';
import { days, hours, minutes, mountProps } from './shared';
import { type Subject, subject } from './subject';

const holdsData = ['renamed', 'removed'];
const statement = (bucket: string) => ({ actions: ['s3:GetObject'], resources: [`arn:aws:s3:::${bucket}/*`] });
const azure = {
  subscriptionId: '11111111-1111-1111-1111-111111111111',
  tenantId: '22222222-2222-2222-2222-222222222222',
};

/** KV, transit, SSH, AWS and Azure. */
export const engines: readonly Subject[] = [
  subject<s.KvEngineProps>({
    construct: 'KvEngine',
    // The only mount in its folder.
    base: ({ name }) => ({ path: `${name}/kv` }),
    make: ({ scope }, props) => new s.KvEngine(scope, 'kv', props).secret('app', { fields: { key: s.asked } }),
    props: {
      ...mountProps,
      maxVersions: ['unset', 20],
      casRequired: [true, false],
      deleteVersionAfter: [days(1), days(2)],
    },
    refused: holdsData,
  }),
  subject<s.KvSecretProps>({
    construct: 'KvSecret',
    base: () => ({ fields: { key: s.asked } }),
    make: ({ shared, name }, props) => shared.kv().secret(`apps/${name}`, props),
    props: {
      fields: [{ key: s.asked, other: s.random(32) }, { url: s.text('https://shop.test') }],
      class: ['high', 'critical'],
      rotation: [days(10), days(20)],
      stage: ['prod', 'dev'],
      maxVersions: ['unset', 30],
      customMetadata: [{ owner: 'a', team: 'Größe' }, { owner: 'b' }],
    },
    // It changes nothing in a stack that is not a tenant.
    elsewhere: { autoRotate: '../toolkit/operate/secrets/table.ts' },
  }),
  subject<s.TransitEngineProps>({
    construct: 'TransitEngine',
    base: ({ name }) => ({ path: name }),
    make: ({ scope }, props) =>
      new s.TransitEngine(scope, 'transit', props).key('data', { type: 'ed25519', rotation: days(90) }),
    props: mountProps,
    refused: holdsData,
  }),
  subject<s.TransitKeyProps>({
    construct: 'TransitKey',
    base: () => ({ type: 'aes256-gcm96', rotation: days(90) }),
    make: ({ shared, name }, props) => shared.transit().key(name, props),
    props: { type: ['ed25519', 'ecdsa-p256'], rotation: ['manual', days(2)] },
    elsewhere: { minDecryptionVersion: 'key-versions.ts' },
    refused: [...holdsData, 'type'],
  }),
  subject<s.SshEngineProps>({
    construct: 'SshEngine',
    base: ({ name }) => ({ path: name }),
    make: ({ scope }, props) => new s.SshEngine(scope, 'ssh', props).role('deploy', { users: ['deploy'] }),
    props: { ...mountProps, keyType: ['ecdsa-p384', 'rsa-4096'] },
    refused: [...holdsData, 'keyType'],
  }),
  subject<s.SshRoleProps>({
    construct: 'SshRole',
    base: () => ({ users: ['deploy'] }),
    make: ({ shared, name }, props) => shared.ssh().role(name, props),
    props: {
      users: [['deploy', 'backup'], ['backup']],
      ttl: [minutes(5), hours(24)],
      extensions: [['permit-port-forwarding', 'permit-pty'], []],
    },
  }),
  subject<s.AwsEngineProps>({
    construct: 'AwsEngine',
    base: ({ name }) => ({ path: name, region: 'eu-central-1' }),
    make: ({ scope }, props) => new s.AwsEngine(scope, 'aws', props),
    props: { maxTtl: [hours(2), minutes(30)], region: ['eu-west-1', 'us-east-1'] },
    refused: holdsData,
  }),
  subject<s.AwsAssumedRoleProps>({
    construct: 'AwsAssumedRole',
    base: () => ({ roleArns: ['arn:aws:iam::111122223333:role/shop-app'], ttl: minutes(15) }),
    make: ({ shared, name }, { policy, ...props }) =>
      // A row that sets only conditions has no statement.
      shared.awsEngine().assumedRole(name, {
        ...props,
        ...(policy && { policy: [policy].flat().map((one) => ({ ...statement('shop'), ...one })) }),
      }),
    props: {
      policy: [[statement('a-a'), statement('b-b')], [statement('c-c')]],
      'policy.conditions': [
        { Bool: { 'aws:SecureTransport': 'true' } },
        { StringEquals: { 'aws:SourceVpc': ['a', 'b'] } },
      ],
      sessionTags: [{ team: 'a', stage: 'dev' }, { team: 'b' }],
      maxTtl: [minutes(30), hours(1)],
    },
  }),
  subject<s.AzureEngineProps>({
    construct: 'AzureEngine',
    base: ({ name }) => ({ path: name, ...azure, rootIsSeeded: false }),
    make: ({ scope }, props) => new s.AzureEngine(scope, 'azure', props),
    props: { maxTtl: [hours(2), hours(8)] },
    refused: holdsData,
  }),
  subject<s.AzureServicePrincipalProps>({
    construct: 'AzureServicePrincipal',
    base: () => ({
      roles: [{ role: 'Reader', scope: `/subscriptions/${azure.subscriptionId}/resourceGroups/shop` }],
      ttl: hours(1),
    }),
    make: ({ scope, name }, props) =>
      new s.AzureEngine(scope, 'azure', { path: name, ...azure, rootIsSeeded: true }).servicePrincipal(name, props),
    props: { maxTtl: [hours(2), hours(3)] },
    needs: 'Azure',
  }),
];
