import { pinnedCrossStackOutputs } from '../../../../checks/guardrails/rules/cross-stack-outputs';
import { noModules } from '../../../../checks/guardrails/rules/no-modules';
import { ownStatesOnly } from '../../../../checks/guardrails/rules/own-states-only';
import { providerAccount } from '../../../../checks/guardrails/rules/provider-account';
import { providerAllowList } from '../../../../checks/guardrails/rules/provider-allow-list';
import { providerTags } from '../../../../checks/guardrails/rules/provider-tags';
import { stateLock } from '../../../../checks/guardrails/rules/state-lock';
import { every, one } from './edit';
import type { Mutation } from './mutation';

export const terraformMutations: readonly Mutation[] = [
  {
    stack: 'prod-network',
    what: 'a provider is not on the list',
    seenBy: providerAllowList,
    edit: one('terraform.required_providers', { random: { source: 'hashicorp/random', version: '3.7.2' } }),
  },
  {
    stack: 'dev-network',
    what: 'a provider has no exact version',
    seenBy: providerAllowList,
    edit: one('terraform.required_providers', { aws: { version: '>= 5.0.0' } }),
  },
  {
    stack: 'prod-seal',
    what: 'the provider of the recovery region accepts any account',
    seenBy: providerAccount,
    edit: one('provider', { aws: every({ allowed_account_ids: undefined }) }),
  },
  {
    stack: 'prod-cluster',
    what: 'a tag is missing',
    seenBy: providerTags,
    edit: one('provider', { aws: every({ default_tags: every({ tags: { 'cost-centre': undefined } }) }) }),
  },
  {
    stack: 'prod-vault',
    what: 'two applies can run at the same time',
    seenBy: stateLock,
    edit: one('terraform.backend', { s3: { use_lockfile: undefined } }),
  },
  {
    stack: 'dr-vault-server',
    what: 'recovery needs the state of the lost environment',
    seenBy: ownStatesOnly,
    edit: one('data.terraform_remote_state', { config: { key: 'prod/prod-seal/terraform.tfstate' } }),
  },
  {
    stack: 'prod-cluster',
    what: 'another stack reads the role of the cluster',
    seenBy: pinnedCrossStackOutputs,
    edit: one('', { output: { role: { sensitive: true, value: '${aws_iam_role.cluster.arn}' } } }),
  },
  {
    stack: 'prod-network',
    what: 'the stack uses a module',
    seenBy: noModules,
    edit: one('', { module: { vpc: { source: 'terraform-aws-modules/vpc/aws', version: '5.0.0' } } }),
  },
];
