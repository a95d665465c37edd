import {
  GetAWSDefaultServiceQuotaCommand,
  GetServiceQuotaCommand,
  ServiceQuotasClient,
} from '@aws-sdk/client-service-quotas';
import { type Finding, failure, ok, warning } from '../../../../checks/compliance/finding';
import { vcpusOf } from '../../../../config/schema/instance-types';
import type { SynthesizedElement } from '../../../../synth/synthesized-stack';
import { blocks, texts } from '../../../../synth/terraform-json';
import { awsAccess, awsRefusal } from '../../../clients/aws';
import type { Target } from '../../../context';
import type { Check } from '../../../operate/doctor/check';

export const vcpus: Check = {
  id: 'vcpus',
  why: 'AWS starts no node beyond the quota of the account. New accounts have a low one.',
  run: async (context) => {
    const { stacks } = context;
    const groups = stacks.flatMap((stack) => stack.resources('aws_eks_node_group'));
    const needed = sum(groups.map((group) => nodesOf(group) * sizeOf(group)));
    // An upgrade starts up to two nodes in each zone of a group before it stops any. Groups of Vault are upgraded one after another.
    const isForVault = ({ config }: SynthesizedElement) => blocks(config['taint']).length > 0;
    const surge = (group: SynthesizedElement) => 2 * [group.config['subnet_ids']].flat().length * sizeOf(group);
    const ofVault = groups.filter(isForVault).map(surge);
    const upgrade = sum(groups.filter((group) => !isForVault(group)).map(surge)) + Math.max(0, ...ofVault);
    return compare(context, 'L-1216C47A', 'vCPUs', needed, upgrade);
  },
};

export const addresses: Check = {
  id: 'addresses',
  why: 'Each NAT gateway has an elastic IP address.',
  run: async (context) =>
    compare(
      context,
      'L-0263D0A3',
      'elastic IP addresses',
      sum(context.stacks.map((stack) => stack.resources('aws_eip').length)),
    ),
};

/** @param more Needed in addition, for a while. */
async function compare(target: Target, quota: string, unit: string, needed: number, more = 0): Promise<Finding> {
  const { region } = target.environment;
  const client = new ServiceQuotasClient(awsAccess(target));
  const about = { ServiceCode: 'ec2', QuotaCode: quota };
  const answer = await client
    .send(new GetServiceQuotaCommand(about))
    .catch((error: Error) => {
      if (error.name !== 'NoSuchResourceException') throw error;
      // The account has never changed it.
      return client.send(new GetAWSDefaultServiceQuotaCommand(about));
    })
    .catch((error: Error) => {
      throw awsRefusal(`Cannot read the quota of ${unit}`, error);
    });
  const allowed = answer.Quota?.Value ?? 0;
  const found = `the account may use ${allowed} ${unit}; this environment needs ${needed}${more ? `, and ${more} more during an upgrade` : ''}`;
  const fix =
    `aws service-quotas request-service-quota-increase --service-code ec2 --quota-code ${quota} ` +
    `--desired-value ${needed + more} --region ${region}, plus what else the account uses`;
  if (allowed < needed) return failure(found, fix);
  return allowed < needed + more ? warning(found, fix) : ok(found);
}

function nodesOf({ config }: SynthesizedElement): number {
  return Number(blocks(config['scaling_config'])[0]?.['desired_size']);
}

function sizeOf({ config }: SynthesizedElement): number {
  return Math.max(...texts(config['instance_types']).map(vcpusOf));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
