import { AwsProvider } from '@cdktf/provider-aws/lib/provider';
import { SecretsmanagerSecret } from '@cdktf/provider-aws/lib/secretsmanager-secret';
import { SecretsmanagerSecretPolicy } from '@cdktf/provider-aws/lib/secretsmanager-secret-policy';
import { Construct } from 'constructs';
import { z } from 'zod';
import { addCustomerKey, type KeyStatement, onlyBreakGlassDestroys } from '../aws/customer-key';
import { type Guards, policyJson, unguarded } from '../aws/policy';
import { accountId, kmsAlias, region, roleArn, roleNames, text } from '../formats';
import { checkProps, instanceOf, newId, type PropSchemas } from '../props';

export interface RecoverySharesProps {
  /** ID of the AWS account. */
  readonly accountId: string;
  /** AWS region of the secrets. */
  readonly region: string;
  /** Another region that keeps a copy of each share, and its provider. @default - no copies */
  readonly recovery?:
    | {
        /** AWS region of the copies. */
        readonly region: string;
        /** AWS provider for that region. */
        readonly provider: AwsProvider;
      }
    | undefined;
  /** Alias of the keys that encrypt the shares, without `alias/`. Do not use the unseal key: its users could read shares. */
  readonly keyAlias: string;
  /** IAM role of the init ceremony. Only this role can write shares. */
  readonly ceremonyRoleArn: string;
  /**
   * The only role that can disable or delete the keys, and change the policies of the secrets. It has to apply a change of holders.
   *
   * @default - no role can delete the keys, and every role except `ciRoles` can change the policies
   */
  readonly breakGlassRoleArn?: string;
  /** Pattern for the names of the roles that CI has or creates, for example `shop-*`. @default - none */
  readonly ciRoles?: string;
  /** Holders by name. Each has a secret, and an existing IAM role that can read this secret only. */
  readonly holders: Readonly<Record<string, Holder>>;
}

interface Holder {
  /** Name of the secret in Secrets Manager. */
  readonly secretName: string;
  /** The only IAM role that can read the secret. Each holder needs a different one. */
  readonly readerRoleArn: string;
  /** Tags of the secret. @default - none */
  readonly tags?: Readonly<Record<string, string>>;
}

const holder = z.strictObject({
  secretName: text(/^[\w/+=.@-]{1,512}$/, 'the name of a secret. Use 1 to 512 letters, digits or / _ + = . @ -.'),
  readerRoleArn: roleArn,
  tags: z.record(z.string(), z.string()).exactOptional(),
});
const schema = z
  .strictObject({
    accountId,
    region,
    recovery: z.strictObject({ region, provider: instanceOf(AwsProvider, 'an AwsProvider') }).optional(),
    keyAlias: kmsAlias,
    ceremonyRoleArn: roleArn,
    breakGlassRoleArn: roleArn.exactOptional(),
    ciRoles: roleNames.exactOptional(),
    holders: z
      .record(
        z.string().regex(/^[a-z][a-z\d-]{0,29}$/, {
          error: ({ input }) =>
            `'${input}' is not the name of a holder. Use 1 to 30 lower-case letters, digits or -, and begin with a letter.`,
        }),
        holder,
      )
      .refine((holders) => Object.keys(holders).length > 0, { error: 'Name at least one holder.' }),
  } satisfies PropSchemas<RecoverySharesProps>)
  .superRefine((props, { addIssue }) => {
    const { region, recovery, ceremonyRoleArn, holders } = props;
    const refuse = (path: readonly string[], message: string) => addIssue({ code: 'custom', path: [...path], message });
    if (recovery?.region === region) {
      refuse(['recovery', 'region'], `${region} is the region of the shares themselves. Name another one.`);
    }
    const roles = new Set([ceremonyRoleArn]);
    const secrets = new Set<string>();
    for (const [name, { secretName, readerRoleArn }] of Object.entries(holders)) {
      if (roles.has(readerRoleArn)) {
        refuse(
          ['holders', name, 'readerRoleArn'],
          `'${readerRoleArn}' is the role of the ceremony or of another holder. Give each holder a role.`,
        );
      }
      if (secrets.has(secretName)) {
        refuse(
          ['holders', name, 'secretName'],
          `'${secretName}' belongs to another holder. Give each holder a secret.`,
        );
      }
      roles.add(readerRoleArn);
      secrets.add(secretName);
    }
  });

/**
 * A secret for the recovery share of each holder. The secrets are created empty. The init ceremony fills them with shares that
 * only the holder's OpenPGP key can decrypt. Only the holder can read even this ciphertext.
 *
 * A copy in another region has the same policy and a key of that region. The role that writes a share also needs that key: Secrets Manager
 * does not report a failed copy to the writer. `strongroom doctor` checks the copies.
 *
 * @see https://docs.aws.amazon.com/secretsmanager/latest/userguide/replicate-secrets.html
 * @example
 * new RecoveryShares(scope, 'shares', {
 *   accountId,
 *   region,
 *   keyAlias: 'vault-recovery',
 *   ceremonyRoleArn: 'arn:aws:iam::111122223333:role/ceremony',
 *   holders: { ann: { secretName: 'vault/recovery/ann', readerRoleArn: 'arn:aws:iam::111122223333:role/ann' } },
 * });
 */
export class RecoveryShares extends Construct {
  constructor(scope: Construct, id: string, props: RecoverySharesProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { region, recovery, ceremonyRoleArn, holders } = props;
    const kmsKeyId = this.key('Key', props, region);
    const replica = recovery && {
      region: recovery.region,
      kmsKeyId: this.key('RecoveryKey', props, recovery.region, recovery.provider),
    };
    for (const [name, { secretName, readerRoleArn, tags }] of Object.entries(holders)) {
      const holder = new Construct(this, name);
      const secret = new SecretsmanagerSecret(holder, 'Resource', {
        name: secretName,
        description: `Recovery share of '${name}', encrypted to the holder's OpenPGP key`,
        kmsKeyId,
        ...(tags && { tags }),
        ...(replica && { replica: [replica] }),
        recoveryWindowInDays: 30,
        lifecycle: { preventDestroy: true },
      });
      new SecretsmanagerSecretPolicy(holder, 'Policy', {
        secretArn: secret.arn,
        blockPublicPolicy: true,
        policy: policyJson(...sharePolicy(ceremonyRoleArn, readerRoleArn, props)),
      });
    }
  }

  private key(id: string, props: RecoverySharesProps, region: string, provider?: AwsProvider): string {
    const { accountId, keyAlias: alias, ceremonyRoleArn, breakGlassRoleArn, holders } = props;
    return addCustomerKey(new Construct(this, id), {
      accountId,
      alias,
      description: 'Encrypts recovery shares, which are encrypted to their holders before',
      provider,
      statements: [
        onlyBreakGlassDestroys(breakGlassRoleArn),
        throughSecretsManager(
          'CeremonyWrites',
          ceremonyRoleArn,
          ['kms:GenerateDataKey', 'kms:Encrypt', 'kms:Decrypt'],
          region,
        ),
        { Sid: 'CeremonyLooks', Effect: 'Allow', Principal: { AWS: ceremonyRoleArn }, Action: 'kms:DescribeKey' },
        ...Object.entries(holders).map(([name, { readerRoleArn }]) =>
          throughSecretsManager(`Holder${name.replaceAll('-', '')}Reads`, readerRoleArn, ['kms:Decrypt'], region),
        ),
      ],
    });
  }
}

/**
 * The roles need no identity policy for what this policy allows. No identity policy can allow what it denies. Once it is attached, only
 * the break-glass role can change it, if there is one. Otherwise, CI cannot.
 */
function sharePolicy(writer: string, reader: string, guards: Guards): readonly object[] {
  const allow = (Sid: string, role: string, Action: readonly string[]) => ({
    ...{ Sid, Effect: 'Allow', Principal: { AWS: role }, Action, Resource: '*' },
  });
  const deny = (Sid: string, Action: readonly string[], Condition: object) => ({
    ...{ Sid, Effect: 'Deny', Principal: '*', Action, Resource: '*', Condition },
  });
  const denyOthers = (Sid: string, role: string, Action: readonly string[]) =>
    deny(Sid, Action, { ArnNotEquals: { 'aws:PrincipalArn': role } });
  const describe = 'secretsmanager:DescribeSecret';
  const read = ['secretsmanager:GetSecretValue', 'secretsmanager:BatchGetSecretValue'];
  // The second one replaces the current share by one that was verified.
  const write = ['secretsmanager:PutSecretValue', 'secretsmanager:UpdateSecretVersionStage'];
  const changing = unguarded(guards);
  const changePolicy = ['secretsmanager:PutResourcePolicy', 'secretsmanager:DeleteResourcePolicy'];
  return [
    allow('CeremonyWrites', writer, [describe, ...write]),
    allow('HolderReads', reader, [describe, 'secretsmanager:GetSecretValue']),
    denyOthers('NobodyElseReads', reader, read),
    denyOthers('NobodyElseWrites', writer, [...write, 'secretsmanager:UpdateSecret']),
    ...(changing ? [deny('NobodyElseSaysWhoMay', changePolicy, changing)] : []),
  ];
}

/** Allows `role` to use a key, but only through Secrets Manager in `region`. */
function throughSecretsManager(Sid: string, role: string, Action: readonly string[], region: string): KeyStatement {
  return {
    ...{ Sid, Effect: 'Allow', Principal: { AWS: role }, Action },
    Condition: { StringEquals: { 'kms:ViaService': `secretsmanager.${region}.amazonaws.com` } },
  };
}
