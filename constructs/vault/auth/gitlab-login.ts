import { z } from 'zod';
import { text } from '../../formats';
import type { PropSchemas } from '../../props';
import type { Principal } from '../principal';
import { claim, JobLogin, type JobLoginProps, jobLoginSchemas } from './job-login';

export interface GitlabLoginProps extends JobLoginProps {
  /** ID of the project, from its front page. */
  readonly projectId: string;
  /** Name of a protected branch or tag, for example `main`. */
  readonly ref: string;
  /** Protected environment that the job deploys to. @default - any job on the branch or tag can log in */
  readonly environment?: string;
}

const schema = z.strictObject({
  ...jobLoginSchemas,
  projectId: text(/^\d+$/, 'the ID of a project. Write the number from its front page.'),
  ref: claim.refine((ref) => !ref.startsWith('refs/'), {
    error: ({ input }) => `'${input}' is not in the form of GitLab. Write the name alone, for example main.`,
  }),
  environment: claim.exactOptional(),
} satisfies PropSchemas<GitlabLoginProps>);

/**
 * Lets jobs of one GitLab project log in as `principal`, on a protected branch or tag. On an unprotected one, everyone who can push can change the
 * pipeline. An environment must be protected as well, so that someone approves each deployment.
 *
 * @see https://docs.gitlab.com/ci/secrets/id_token_authentication/#token-payload
 * @example
 * const auth = new JwtAuth(scope, 'gitlab', { path: 'shop/gitlab', discoveryUrl: 'https://gitlab.com' });
 * new GitlabLogin(principal, { auth, audience: 'strongroom-prod', projectId: '123456', ref: 'main' });
 */
export class GitlabLogin extends JobLogin {
  constructor(principal: Principal, props: GitlabLoginProps) {
    super(principal, 'Gitlab', schema, props);
    const { projectId, ref, environment } = props;
    // A deployment is another entity than the other jobs of its project. No claim names both the project and the environment.
    this.bind(props, environment === undefined ? 'project_id' : 'sub', {
      project_id: projectId,
      ref,
      ref_protected: 'true',
      ...(environment !== undefined && { environment, environment_protected: 'true' }),
    });
  }
}
