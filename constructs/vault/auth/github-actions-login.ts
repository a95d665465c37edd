import { z } from 'zod';
import { list, text } from '../../formats';
import type { PropSchemas } from '../../props';
import type { Principal } from '../principal';
import { claim, JobLogin, type JobLoginProps, jobLoginSchemas } from './job-login';

export interface GithubActionsLoginProps extends JobLoginProps {
  /** ID of the repository: `gh api repos/OWNER/NAME --jq .id`. */
  readonly repositoryId: string;
  /** Branch or tag that runs the job, in full, for example `refs/heads/main`. @default - any */
  readonly ref?: string;
  /** GitHub environment that the job deploys to. Its protection rules decide who can deploy. @default - any */
  readonly environment?: string;
  /** Workflows that can define the job, for example `example/ci/.github/workflows/plan.yml@refs/heads/main`. @default - any */
  readonly workflowRefs?: readonly string[];
}

const schema = z
  .strictObject({
    ...jobLoginSchemas,
    repositoryId: text(
      /^\d+$/,
      'the ID of a repository. Write the number that gh api repos/OWNER/NAME --jq .id prints.',
    ),
    ref: text(
      /^refs\/(heads|tags)\/[^\s*,]+$/,
      'the ref of a branch or tag. Write it in full, for example refs/heads/main, without *.',
    ).exactOptional(),
    environment: claim.exactOptional(),
    workflowRefs: list(
      text(
        /^[^/\s*,]+\/[^/\s*,]+\/\.github\/workflows\/[^/\s*,]+\.ya?ml@[^\s*,]+$/,
        'a workflow at a ref. Write it as OWNER/NAME/.github/workflows/FILE.yml@refs/heads/BRANCH.',
      ),
      1,
    ).exactOptional(),
  } satisfies PropSchemas<GithubActionsLoginProps>)
  .refine(({ ref, environment, workflowRefs }) => ref ?? environment ?? workflowRefs, {
    path: ['repositoryId'],
    error: 'Every branch of the repository could log in. Add a ref, an environment or workflowRefs.',
  });

/**
 * Lets jobs of one GitHub repository log in as `principal`. The token must match every prop that is given. Give at least one of `ref`, `environment`
 * and `workflowRefs`, because everyone who can push a branch can write a workflow.
 *
 * @see https://docs.github.com/en/actions/reference/security/oidc#oidc-token-claims
 * @example
 * const auth = new JwtAuth(scope, 'github', { path: 'shop/github', discoveryUrl: 'https://token.actions.githubusercontent.com' });
 * new GithubActionsLogin(principal, { auth, audience: 'strongroom-prod', repositoryId: '123456', ref: 'refs/heads/main' });
 */
export class GithubActionsLogin extends JobLogin {
  constructor(principal: Principal, props: GithubActionsLoginProps) {
    super(principal, 'GithubActions', schema, props);
    const { repositoryId, ref, environment, workflowRefs } = props;
    // The subject tells a pull request from a deployment, so that they are not the same entity.
    this.bind(props, 'sub', {
      repository_id: repositoryId,
      ...(ref !== undefined && { ref }),
      ...(environment !== undefined && { environment }),
      ...(workflowRefs && { job_workflow_ref: workflowRefs.join() }),
    });
  }
}
