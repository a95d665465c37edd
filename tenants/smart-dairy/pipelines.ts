import { Construct } from 'constructs';
import {
  AppRoleAuth,
  AppRoleLogin,
  Duration,
  GithubActionsLogin,
  GitlabLogin,
  JwtAuth,
  type KubernetesAuth,
  type KvSecret,
  Principal,
  type TenantProps,
  Workload,
} from 'strongroom';
import { github, gitlab, network } from './accounts';
import type { Databases } from './databases';
import type { Secrets } from './secrets';

export interface PipelinesProps extends Pick<TenantProps, 'environment' | 'issuers'> {
  readonly kubernetes: KubernetesAuth;
  readonly secrets: Secrets;
  readonly databases: Databases;
}

/** Pipelines of GitLab, GitHub Actions and Jenkins. Each revokes its token at its end. */
export class Pipelines extends Construct {
  /** Audience of the jobs' tokens. Each environment has its own. Otherwise, the Vault of one could use a job's token to log in to another. */
  private readonly audience: string;

  constructor(
    scope: Construct,
    id: string,
    private readonly props: PipelinesProps,
  ) {
    super(scope, id);
    this.audience = `strongroom-${props.environment}`;
    this.addGitlab();
    this.addGithub();
    this.addJenkins();
  }

  private addGitlab(): void {
    const { issuers, secrets, databases } = this.props;
    const auth = new JwtAuth(this, 'gitlab', { path: 'smart-dairy/jwt', discoveryUrl: issuers.gitlab });
    const branch = { auth, audience: this.audience, projectId: gitlab.projectId, ref: 'main' };

    const pipeline = this.pipeline('smart-dairy-gitlab-ci', secrets.sonarqube);
    new GitlabLogin(pipeline, { ...branch, role: 'gitlab-ci' });
    databases.testRunner.grantCredentials(pipeline);

    if (!secrets.deployProduction) return;
    // The rules of GitLab's protected environment approve its jobs.
    const production = this.pipeline('smart-dairy-gitlab-production', secrets.deployProduction);
    new GitlabLogin(production, { ...branch, role: 'gitlab-production', environment: 'production' });
  }

  private addGithub(): void {
    const { issuers, databases } = this.props;
    const auth = new JwtAuth(this, 'github', { path: 'smart-dairy/github-actions', discoveryUrl: issuers.github });
    const pipeline = this.pipeline('smart-dairy-github-actions');
    new GithubActionsLogin(pipeline, {
      auth,
      role: 'github-actions',
      audience: this.audience,
      repositoryId: github.repositoryId,
      ref: 'refs/heads/main',
      environment: 'production',
    });
    databases.deployment?.grantCredentials(pipeline);
  }

  /** Builds of Jenkins have no identity. The controller gives each of them a wrapped secret ID. */
  private addJenkins(): void {
    const { kubernetes, databases } = this.props;
    const auth = new AppRoleAuth(this, 'approle', { path: 'smart-dairy/approle' });
    const pipeline = this.pipeline('smart-dairy-cicd-policy');
    databases.jenkins.grantCredentials(pipeline);
    const login = new AppRoleLogin(pipeline, {
      auth,
      role: 'cicd',
      secretIdTtl: Duration.hours(1),
      cidrs: network,
      token: { ttl: Duration.minutes(30), maxTtl: Duration.hours(1) },
    });

    const controller = new Workload(this, 'smart-dairy-jenkins', {
      auth: kubernetes,
      role: 'jenkins',
      namespace: 'jenkins',
      serviceAccount: 'jenkins',
      token: { ttl: Duration.minutes(15), maxTtl: Duration.hours(1) },
    });
    login.grantHandOut(controller);
  }

  /** A pipeline, which pulls and pushes images. */
  private pipeline(name: string, ...secrets: readonly KvSecret[]): Principal {
    const principal = new Principal(this, name);
    for (const secret of [this.props.secrets.dockerRegistry, ...secrets]) secret.grantRead(principal);
    principal.allow(this, 'auth/token/revoke-self', 'update');
    return principal;
  }
}
