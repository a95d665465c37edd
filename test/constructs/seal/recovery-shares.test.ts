import { AwsProvider } from '@cdktf/provider-aws/lib/provider';
import { RecoveryShares } from '../../../constructs/seal/recovery-shares';
import { type Block, Template } from '../../template';
import { decide, letsThrough } from '../ci/decide';

const role = (name: string) => `arn:aws:iam::111122223333:role/recovery/${name}`;
const holder = (name: string) => ({ secretName: `vault/recovery/${name}`, readerRoleArn: role(name) });
const shares = (
  holders: Readonly<Record<string, ReturnType<typeof holder>>> = { ann: holder('ann'), bob: holder('bob') },
  recoveryRegion?: string,
  guards: { breakGlassRoleArn?: string; ciRoles?: string } = {},
) =>
  Template.of((stack) => {
    const provider = (region: string) => new AwsProvider(stack, 'recovery', { region, alias: 'recovery' });
    new RecoveryShares(stack, 'shares', {
      accountId: '111122223333',
      region: 'ap-southeast-1',
      keyAlias: 'vault-recovery',
      ceremonyRoleArn: role('ceremony'),
      holders,
      ...guards,
      ...(recoveryRegion && { recovery: { region: recoveryRegion, provider: provider(recoveryRegion) } }),
    });
  });

interface Statement {
  readonly Sid: string;
  readonly Effect: 'Allow' | 'Deny';
  readonly Principal: string | { readonly AWS: string };
  readonly Action: string | readonly string[];
  readonly Condition?: { readonly ArnNotEquals: Readonly<Record<string, string>> };
}
const statements = ({ policy }: Block): readonly Statement[] => JSON.parse(String(policy)).Statement;

const may = (policy: Block, who: string, action: string) =>
  letsThrough(policy['policy'], who, {
    action,
    resource: 'arn:aws:secretsmanager:ap-southeast-1:111122223333:secret:x',
  });

test('each holder has an empty, protected secret under a key for recovery shares only', () => {
  const template = shares();
  expect(template.resources('aws_secretsmanager_secret').map(({ name }) => name)).toEqual([
    'vault/recovery/ann',
    'vault/recovery/bob',
  ]);
  for (const secret of template.resources('aws_secretsmanager_secret')) {
    expect(secret).toMatchObject({
      kms_key_id: expect.stringContaining('aws_kms_key.shares_Key'),
      lifecycle: { prevent_destroy: true },
    });
  }
  expect(template.types()).not.toContain('aws_secretsmanager_secret_version');
});

test('a recovery region has a copy of each share, under a key of that region that the holders can use', () => {
  const template = shares(undefined, 'ap-southeast-2');
  for (const secret of template.resources('aws_secretsmanager_secret')) {
    expect(secret['replica']).toEqual([
      { region: 'ap-southeast-2', kms_key_id: expect.stringContaining('aws_kms_key.shares_RecoveryKey') },
    ]);
  }
  const there = template.resources('aws_kms_key').find(({ provider }) => provider === 'aws.recovery')!;
  const uses = JSON.stringify(statements(there).filter(({ Sid }) => /Reads|Writes/.test(Sid)));
  // Secrets Manager copies a secret as the principal that writes it: https://docs.aws.amazon.com/secretsmanager/latest/userguide/replicate-secrets_troubleshoot.html
  expect(statements(there).find(({ Sid }) => Sid === 'CeremonyWrites')?.Action).toEqual([
    'kms:GenerateDataKey',
    'kms:Encrypt',
    'kms:Decrypt',
  ]);
  expect(uses).toContain('secretsmanager.ap-southeast-2.amazonaws.com');
  expect(uses).not.toContain('ap-southeast-1');
  expect(shares().resources('aws_secretsmanager_secret')[0]).not.toHaveProperty('replica');
});

test('a share is read by its holder only, and written by the ceremony only, whatever their policies say', () => {
  const [ofAnn] = shares().resources('aws_secretsmanager_secret_policy');
  for (const [who, reads, writes] of [
    ['ann', true, false],
    ['bob', false, false],
    ['ceremony', false, true],
    ['administrator', false, false],
  ] as const) {
    expect([who, may(ofAnn!, role(who), 'secretsmanager:GetSecretValue')]).toEqual([who, reads]);
    expect([who, may(ofAnn!, role(who), 'secretsmanager:BatchGetSecretValue')]).toEqual([who, reads]);
    expect([who, may(ofAnn!, role(who), 'secretsmanager:PutSecretValue')]).toEqual([who, writes]);
    expect([who, may(ofAnn!, role(who), 'secretsmanager:UpdateSecret')]).toEqual([who, writes]);
    expect([who, may(ofAnn!, role(who), 'secretsmanager:UpdateSecretVersionStage')]).toEqual([who, writes]);
  }
});

test('only the break-glass role can change the policy of a secret. Without one, only CI cannot', () => {
  const ci = 'arn:aws:iam::111122223333:role/shop-made-by-ci';
  const who = [role('break-glass'), role('ceremony'), role('administrator'), ci];
  for (const [guards, expected] of [
    [{ breakGlassRoleArn: role('break-glass'), ciRoles: 'shop-*' }, [role('break-glass')]],
    [{ ciRoles: 'shop-*' }, who.slice(0, -1)],
    [{}, who],
  ] as const) {
    const [ofAnn] = shares(undefined, undefined, guards).resources('aws_secretsmanager_secret_policy');
    for (const action of ['secretsmanager:PutResourcePolicy', 'secretsmanager:DeleteResourcePolicy'])
      expect(who.filter((one) => may(ofAnn!, one, action))).toEqual(expected);
  }
});

test('the key works through Secrets Manager only, and holders can only decrypt', () => {
  const { policy } = shares().resource('aws_kms_key');
  const uses = (who: string, service?: string) =>
    ['GenerateDataKey', 'Encrypt', 'Decrypt'].filter((name) => {
      const context = service ? { 'kms:ViaService': `${service}.ap-southeast-1.amazonaws.com` } : {};
      // Without a policy of its own, so that only the key policy counts.
      const request = { action: `kms:${name}`, resource: 'arn:aws:kms:ap-southeast-1:111122223333:key/1', context };
      return decide(request, { principal: role(who) }, String(policy)).allowed;
    });
  expect(uses('ceremony', 'secretsmanager')).toEqual(['GenerateDataKey', 'Encrypt', 'Decrypt']);
  expect(uses('ann', 'secretsmanager')).toEqual(['Decrypt']);
  expect([uses('ceremony'), uses('ann', 's3'), uses('someone', 'secretsmanager')]).toEqual([[], [], []]);
});

test('nobody can disable or delete the key unless a break-glass role is named', () => {
  const deletes = (guards = {}) =>
    ['kms:ScheduleKeyDeletion', 'kms:DisableKey'].map((action) =>
      letsThrough(shares(undefined, undefined, guards).resource('aws_kms_key')['policy'], role('break-glass'), {
        action,
        resource: '*',
      }),
    );
  expect(deletes()).toEqual([false, false]);
  expect(deletes({ breakGlassRoleArn: role('break-glass') })).toEqual([true, true]);
});
