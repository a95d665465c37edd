import { code } from '../../../checks/markdown-text';
import { defaultOutdir } from '../../../synth/outdir';
import { stacksIn } from '../../../synth/written-stacks';
import type { Context } from '../../context';
import { COMMENT_BYTES } from '../../review/plan/comment';
import { type ImageReport, publishedImages, reportImages, wayOut } from '../../review/scan/images';
import { counted } from '../../text';
import { codeHost, writeIssue } from './code-host';

/** Scans all images that `npm start` has written, and keeps one issue open while one has a finding, or cannot be scanned. */
export async function reportVulnerabilities(context: Context): Promise<void> {
  const { project, identity, io } = context;
  // Fails without a token before the scan, which takes minutes.
  const host = codeHost(identity);
  const images = publishedImages(stacksIn(defaultOutdir(project.root), project), project);
  const reports = await reportImages(context, images, project.waivers, (image) => io.info(`Scanning ${image}`));
  const failed = reports.filter(({ error }) => error).length;
  const vulnerable = reports.length - failed;
  const title =
    `${vulnerable} of ${counted(images.length, 'image')} ${vulnerable === 1 ? 'has' : 'have'} serious vulnerabilities with a fix` +
    (failed > 0 ? `, ${failed} could not be scanned` : '');
  io.print(issueText(title, reports, Infinity));
  let lines = 50;
  while (lines > 0 && Buffer.byteLength(issueText(title, reports, lines)) > COMMENT_BYTES) lines--;
  await writeIssue(host, title, issueText(title, reports, lines), reports.length > 0);
}

/** @param most Number of lines for each image. */
function issueText(title: string, reports: readonly ImageReport[], most: number): string {
  const sections = reports.map(({ image, lines }) =>
    [
      `**${code(image)}**\n`,
      ...lines.slice(0, most).map((line) => `- ${code(line)}`),
      ...(lines.length > most ? [`- ${lines.length - most} more in the log of the job`] : []),
    ].join('\n'),
  );
  return [
    '<!-- strongroom vulnerabilities -->',
    `### ${title}`,
    ...(reports.length > 0 ? [wayOut] : []),
    ...sections,
  ].join('\n\n');
}
