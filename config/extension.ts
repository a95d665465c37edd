import type { TerraformStack } from 'cdktf';
import type { MorePermissions } from '../constructs/ci/more-permissions';
import type { Environment } from './environment';

/** The stacks of one environment, as `extend` in strongroom.config.ts gets them. */
export interface EnvironmentStacks {
  /** The environment, with all defaults filled in. */
  readonly environment: Environment;
  /** ID of the VPC. It is a token, and makes a stack that uses it depend on `network`. @throws UserError without a cluster */
  readonly vpcId: string;
  /**
   * Returns a stack of Strongroom, or one that {@link addStack} has added.
   *
   * @param name Without the environment: `network`, `cluster`, `vault`, `tenant-billing`.
   * @throws UserError if the environment has no such stack.
   */
  stack(name: string): TerraformStack;
  /** Adds the stack `<environment>-<name>`, with a state of its own in the environment's bucket. */
  addStack(name: string, props?: ExtraStackProps): TerraformStack;
  /**
   * Allows CI, or roles that it creates, more actions in AWS. They take effect when an administrator runs `strongroom bootstrap`.
   *
   * @throws UserError for actions of IAM or STS, and if a permissions boundary would be too long.
   */
  allow(permissions: MorePermissions): void;
}

export interface ExtraStackProps {
  /** Providers that its resources need. `kubernetes` includes Helm. @default ['aws'] */
  readonly providers?: readonly ('aws' | 'kubernetes' | 'vault')[];
  /** Stacks that are applied before it, without the environment. @default - those that its providers need */
  readonly after?: readonly string[];
}
