import { covers } from '../../../checks/guardrails/waivers';
import type { Project } from '../../../config/project';
import type { Waiver } from '../../../config/waiver';
import { UserError } from '../../../constructs/user-error';
import { stacksAt } from '../../../synth/base-branch';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Context } from '../../context';
import type { Status } from '../../io';
import { LeftOut } from '../../steps';
import { counted } from '../../text';
import { imagesOf } from '../list';
import { runTool } from './run-tool';
import { findTrivy } from './scanners';
import type { Written } from './written';

/** A serious vulnerability with a fix, as Trivy reports it. */
type Vulnerability = Readonly<
  Record<'VulnerabilityID' | 'Severity' | 'PkgName' | 'InstalledVersion' | 'FixedVersion', string>
>;

/** An image with vulnerabilities that no waiver covers, or one that could not be scanned. */
export interface ImageReport {
  readonly image: string;
  /** One line for each vulnerability, or the reason for the failure. */
  readonly lines: readonly string[];
  readonly error?: Error;
}

/** Scans all images, or with `since` those that a change adds. @throws UserError with the findings of all images. */
export async function scanImages({ context, stacks, since }: Written, say: Status): Promise<string> {
  const { project, io } = context;
  const base = since === undefined ? [] : stacksAt(project, since, io.info);
  if (since !== undefined && base.length === 0)
    return `${since} has no stacks to compare with, so the nightly scan reports the images`;
  const old = publishedImages(base, project);
  const images = publishedImages(stacks, project).filter((image) => !old.includes(image));
  const reports = await reportImages(context, images, project.waivers, say, old);
  if (reports.length === 0) return counted(images.length, since === undefined ? 'image' : 'new image');
  if (reports.every(({ error }) => error instanceof LeftOut)) throw reports[0]!.error;
  const text = reports.flatMap(({ image, lines }) => [image, ...lines.map((line) => `  ${line}`)]);
  throw new UserError(
    [`${reports.length} of ${counted(images.length, 'image')} did not pass.`, ...text, wayOut].join('\n'),
  );
}

export const wayOut =
  'Use a version with the fix in `versions` of strongroom.config.ts, or add a waiver there: see docs/guides/pipelines.md of Strongroom.';

/** Images as their publishers name them, because a scan has no login to the mirror of an environment. */
export function publishedImages(stacks: readonly SynthesizedStack[], { environments }: Project): readonly string[] {
  const images = stacks.flatMap((stack) =>
    imagesOf([stack], environments.find(({ name }) => name === stack.environment.name)?.images.mirror),
  );
  return [...new Set(images)].sort();
}

/**
 * Scans each image, also after a failure.
 *
 * @param old Images before the change. A vulnerability is not reported if another version of the same image had it. @default - none
 */
export async function reportImages(
  context: Context,
  images: readonly string[],
  waivers: readonly Waiver[],
  say: Status,
  old: readonly string[] = [],
): Promise<readonly ImageReport[]> {
  const reports: ImageReport[] = [];
  for (const image of images) {
    say(image);
    try {
      let found = (await vulnerabilitiesOf(context, image)).filter((one) => !isWaived(one, image, waivers));
      for (const before of old.filter((one) => repositoryOf(one) === repositoryOf(image))) {
        const known = found.length > 0 ? await vulnerabilitiesOf(context, before).catch(() => []) : [];
        found = found.filter((one) => !known.some(({ VulnerabilityID }) => VulnerabilityID === one.VulnerabilityID));
      }
      const lines = found.map(
        (one) =>
          `${one.VulnerabilityID} (${one.Severity}): ${one.PkgName} ${one.InstalledVersion}, fixed in ${one.FixedVersion}`,
      );
      if (lines.length > 0) reports.push({ image, lines: [...new Set(lines)] });
    } catch (error) {
      const { message } = error as Error;
      reports.push({
        image,
        lines: [`not scanned: ${message.replace(/\s+/g, ' ').slice(0, 500)}`],
        error: error as Error,
      });
    }
  }
  return reports;
}

async function vulnerabilitiesOf(context: Context, image: string): Promise<readonly Vulnerability[]> {
  const options = [
    '--quiet',
    '--severity',
    'HIGH,CRITICAL',
    '--scanners',
    'vuln',
    '--ignore-unfixed',
    '--format',
    'json',
  ];
  const output = await runTool(context, await findTrivy(), ['image', ...options, '--', image]);
  // Notices on standard error can surround the report.
  const report: { readonly Results?: readonly { readonly Vulnerabilities?: readonly Vulnerability[] }[] } = JSON.parse(
    /^\{$.*^\}$/ms.exec(output)?.[0] ?? output,
  );
  return (report.Results ?? []).flatMap(({ Vulnerabilities }) => Vulnerabilities ?? []);
}

function isWaived({ VulnerabilityID }: Vulnerability, image: string, waivers: readonly Waiver[]): boolean {
  const today = new Date().toISOString().slice(0, 10);
  return waivers.some(
    (waiver) =>
      waiver.rule === VulnerabilityID &&
      today <= waiver.expires &&
      (covers(waiver, image) || covers(waiver, repositoryOf(image))),
  );
}

/** Name of an image without its tag and digest. */
function repositoryOf(image: string): string {
  return image.replace(/(:[^:/@]+)?(@.*)?$/, '');
}
