import { basename } from 'node:path';
import { pageMark, pageOf } from '../../../checks/access/markdown';
import { changesOfPages } from '../../../checks/access/page-changes';
import { accessReport } from '../../../checks/access/report';
import { waiversOf } from '../../../checks/guardrails/check';
import { checkovConfig } from '../../../checks/guardrails/waivers';
import { manifestHeader, manifestsOf } from '../../../synth/manifests';
import type { FileKind } from './file-kind';
import type { StaleFile } from './stale-files';

/** What Argo CD applies. */
export const manifests: FileKind = {
  places: ['manifests'],
  files: ({ environments }, stacks) => Object.entries(manifestsOf(environments, stacks)),
  isMarked: (text) => text.startsWith(manifestHeader),
};

/** Checkov reads the same waivers as the guardrails. */
export const checkovWaivers: FileKind = {
  places: ['.checkov.yaml'],
  files: (project) => [['.checkov.yaml', checkovConfig(waiversOf(project))]],
  isMarked: (text) => text.startsWith('# Written by `npm start`'),
  wayOut: 'Move its exceptions to `waivers` in strongroom.config.ts, and delete it.',
};

/** Who can do what inside Vault, one page for each environment. */
export const accessPages: FileKind = {
  places: ['docs/access'],
  files: ({ environments }, stacks) =>
    environments.map(({ name }) => {
      const own = stacks.filter(({ environment }) => environment.name === name);
      return [`docs/access/${name}.md`, pageOf(accessReport(name, own))];
    }),
  isMarked: (text) => text.startsWith('# Access inside Vault: ') && text.includes(pageMark),
};

/** Describes what has changed in the pages about access among these files, one sentence each. */
export function accessChanges(stale: readonly StaleFile[]): readonly string[] {
  const pages = stale.filter(({ path }) => path.startsWith('docs/access/'));
  return changesOfPages(pages.map((page) => ({ ...page, environment: basename(page.path, '.md') })));
}
