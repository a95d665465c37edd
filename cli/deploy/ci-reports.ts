import { commentOnPullRequest, reportDrift, requireAny, summaryOf, toApply } from '../../toolkit/deploy/ci/report';
import { readReviews } from '../../toolkit/deploy/ci/reviews';
import { reportVulnerabilities } from '../../toolkit/deploy/ci/vulnerabilities';
import { projectContext } from '../context';

export function summaryCommand(folder: string, { changed }: { readonly changed?: boolean }): void {
  const { project } = projectContext();
  const reviews = readReviews(project, folder);
  console.log(changed ? JSON.stringify(toApply(project, reviews)) : summaryOf(reviews));
  requireAny(reviews, folder);
}

export function commentCommand(folder: string): Promise<void> {
  return commentOnPullRequest(projectContext(), folder);
}

export function issueCommand(folder: string): Promise<void> {
  return reportDrift(projectContext(), folder);
}

export function vulnerabilitiesCommand(): Promise<void> {
  return reportVulnerabilities(projectContext());
}
