import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { GetObjectCommand, PutObjectCommand } from '@aws-sdk/client-s3';
import type { Environment } from '../../../config/environment';
import type { Project } from '../../../config/project';
import { UserError } from '../../../constructs/user-error';
import { planBucket, planKeyArn } from '../../../stacks/names';
import { terraformProgram } from '../../../synth/terraform-program';
import { awsRefusal } from '../../clients/aws';
import { bucketClient } from '../../clients/bucket';
import type { Target } from '../../context';
import { stateEncryption } from '../../terraform/state-store';
import { terraformVersion } from '../../toolchain/terraform-tool';
import type { Inputs } from './apply-records';

/** Plan files by name of stack. */
type PlanFiles = ReadonlyMap<string, Uint8Array>;

/** The plans of one review of an environment. */
export interface Plans {
  readonly files: PlanFiles;
  /** What each plan was made from, by name of stack. */
  readonly inputs: Readonly<Record<string, Inputs | undefined>>;
  /** Names of the stacks that needed no plan, because no change affected them. */
  readonly leftOut: readonly string[];
}

interface SavedPlans extends Partial<Omit<Plans, 'files'>> {
  /** Only the same version of Terraform can apply them. */
  readonly terraform: string;
  /** @default 'Terraform' */
  readonly product?: string;
  /** Plan files in base64, by name of stack. */
  readonly plans: Readonly<Record<string, string>>;
}

/**
 * Saves the plans of a commit for their review. They replace those that were saved before. S3 deletes them after 14 days.
 *
 * @returns their digest, by which {@link readPlans} recognizes them.
 */
export async function savePlans(target: Target, commit: string, { files, ...rest }: Plans): Promise<string> {
  const plans = Object.fromEntries([...files].map(([stack, file]) => [stack, Buffer.from(file).toString('base64')]));
  const saved: SavedPlans = {
    terraform: await terraformVersion(),
    product: terraformProgram().product,
    plans,
    ...rest,
  };
  const { environment } = target;
  const object = placeOf(environment, commit);
  const Body = JSON.stringify(saved);
  const put = new PutObjectCommand({ ...object, Body, ...stateEncryption(environment, planKeyArn(environment)) });
  await bucketClient(target)
    .send(put)
    .catch((error: Error) => {
      throw awsRefusal(`Cannot save plans in the bucket ${object.Bucket}`, error);
    });
  return digestOf(Body);
}

/**
 * Reads the plans of a commit.
 *
 * @param digest Of the plans that were reviewed. @default - any plans of the commit
 * @throws UserError if there are none, they have another digest, or this Terraform cannot apply them.
 */
export async function readPlans(target: Target, commit: string, digest?: string): Promise<Plans> {
  const { environment } = target;
  const object = placeOf(environment, commit);
  const again = `Save and review them again: npx strongroom plan ${environment.name} --save`;
  const text = await bucketClient(target)
    .send(new GetObjectCommand(object))
    .then(({ Body }) => Body!.transformToString())
    .catch((error: Error) => {
      if (error.name !== 'NoSuchKey') throw awsRefusal(`Cannot read plans in the bucket ${object.Bucket}`, error);
      throw new UserError(`${environment.name} has no saved plans of the commit ${commit.slice(0, 7)}. ${again}`);
    });
  if (digest !== undefined && digestOf(text) !== digest) {
    throw new UserError(`${environment.name}: the plans were saved again after the review of ${digest}. ${again}`);
  }
  const saved = parsed(text);
  if (!saved) throw new UserError(`${environment.name}: the saved plans are incomplete. ${again}`);
  const version = await terraformVersion();
  const [then, now] = [saved.product ?? 'Terraform', terraformProgram().product];
  if (saved.terraform !== version || then !== now) {
    throw new UserError(
      `${environment.name}: the plans were saved by ${then} ${saved.terraform}, and this is ${then === now ? '' : `${now} `}${version}. Use that version.`,
    );
  }
  const files = new Map(Object.entries(saved.plans).map(([stack, file]) => [stack, Buffer.from(file, 'base64')]));
  return { files, inputs: saved.inputs ?? {}, leftOut: saved.leftOut ?? [] };
}

function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 32);
}

function parsed(text: string): SavedPlans | undefined {
  try {
    return JSON.parse(text);
  } catch {
    // The message would quote the plans.
    return undefined;
  }
}

function placeOf(environment: Environment, commit: string) {
  return {
    Bucket: planBucket(environment),
    Key: `${commit}.json`,
  };
}

/** Commit of the checkout. @throws UserError if files differ from the commit: nobody could review them. */
export function currentCommit({ root }: Project): string {
  const git = (...args: readonly string[]) => execFileSync('git', args, { cwd: root, encoding: 'utf8' }).trim();
  const [changed] = git('status', '--porcelain', '--untracked-files=no').split('\n');
  if (changed)
    throw new UserError(`Saved plans belong to a commit, but there are changes (${changed}). Commit them first.`);
  return git('rev-parse', 'HEAD');
}
