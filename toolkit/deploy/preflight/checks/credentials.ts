import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { failure, ok } from '../../../../checks/compliance/finding';
import { UserError } from '../../../../constructs/user-error';
import { stateBucket, stateKey } from '../../../../stacks/names';
import { callerIn } from '../../../clients/aws';
import { Terraform } from '../../../clients/terraform';
import type { Target } from '../../../context';
import type { Check } from '../../../operate/doctor/check';
import { terraformVersion } from '../../../toolchain/terraform-tool';

/**
 * Terraform has another AWS SDK than this program. Its S3 backend reads a profile of `aws login` from version 1.15, but not as the
 * `source_profile` of a role. The AWS provider reads the same, so the backend of the installed version decides.
 */
export const credentials: Check = {
  id: 'terraform-login',
  why: 'Terraform cannot read every kind of login that the AWS CLI can.',
  run: async (context) => {
    const { identity } = context;
    await Promise.all([callerIn(context), terraformVersion()]);
    const error = await backendError(context);
    // S3 has answered. Before bootstrap, the bucket does not exist.
    if (error === undefined || /NoSuchBucket|operation error S3: .*StatusCode: 40[34]/.test(error)) {
      return ok('Terraform can log in');
    }
    if (/account ID not allowed/i.test(error)) {
      return failure(
        'Terraform logs in to another account',
        'unset AWS_ACCESS_KEY_ID or AWS_PROFILE, so that only one login is set',
      );
    }
    const source = /failed to load assume role \S+ of profile (\S+),/.exec(error)?.[1];
    if (/request send failed/.test(error) && !/ec2imds/.test(error)) {
      throw new UserError('Terraform cannot reach AWS. Check the network connection and the proxy.');
    }
    if (!source && !/No valid credential sources|shared config/i.test(error)) {
      throw new UserError(`Terraform cannot open the state bucket: ${error.slice(0, 200)}`);
    }
    const profile = source ?? identity.variables['AWS_PROFILE'] ?? 'default';
    return failure(
      `Terraform cannot read the profile ${profile}${source ? ' as a source_profile' : ''}`,
      `add a profile to ~/.aws/config with: credential_process = aws configure export-credentials --profile ${profile} --format process\n` +
        `then name it in ${source ? 'source_profile' : 'AWS_PROFILE'}`,
    );
  },
};

/** Initializes a configuration that has only a backend. This writes nothing to AWS. @returns Terraform's errors on one line, if it fails. */
async function backendError({ environment, identity }: Target): Promise<string | undefined> {
  const directory = mkdtempSync(join(tmpdir(), 'strongroom-'));
  const name = `${environment.name}-preflight`;
  const s3 = {
    bucket: stateBucket(environment),
    key: stateKey(environment, name),
    region: environment.region,
    allowed_account_ids: [environment.account],
    max_retries: 2,
  };
  try {
    writeFileSync(join(directory, 'cdk.tf.json'), JSON.stringify({ terraform: { backend: { s3 } } }));
    await new Terraform(identity.variablesOf('AWS_'), directory).init({ name, directory });
    return undefined;
  } catch (error) {
    const log = join(directory, `${name}.log`);
    const errors = existsSync(log) ? /Error: [\s\S]*/.exec(readFileSync(log, 'utf8'))?.[0] : undefined;
    if (!errors) throw error;
    return errors.replace(/\s+/g, ' ');
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}
