import { basename, resolve } from 'node:path';
import { stillUndeployable } from '../../../checks/changes/undeployed';
import { libraryRoot } from '../../../config/library';
import { readRecord } from '../../../synth/record';
import type { Caller } from '../../context';
import { stacksWithoutFindings, withNewDraft } from '../draft';
import { generatedFiles, staleGeneratedFiles } from '../generated/generated-files';
import { exampleMark } from '../source-text';
import { completedManifest, manifestText } from '../update/manifest';
import { type Vendored, vendored } from '../update/vendor';
import { writeAll } from '../write-all';
import { inputsFrom, type ProjectAnswers, projectAnswers } from './answers';
import { besideExisting, exists, manifestOfFolder, refuseTaken, textIn } from './existing-files';
import { projectFiles } from './project-files';

export interface NewOptions extends Partial<Omit<ProjectAnswers, 'name'>> {
  readonly folder: string;
  /** Name of the first environment. */
  readonly env?: string;
  /** Packs Strongroom. @default - the copy that is running */
  readonly pack?: () => Promise<Vendored>;
}

export interface NewResult {
  readonly root: string;
  readonly answers: ProjectAnswers;
  /** Path of Strongroom in the project. */
  readonly tarball: string;
  /** A note for each file or script that the folder had already. */
  readonly kept: readonly string[];
  readonly hasPodLogs: boolean;
  /** Number of example values. */
  readonly examples: number;
}

/** Writes a project. Nothing is written before all answers are valid, the stacks have no findings, and Strongroom is packed. */
export async function createProject(
  caller: Caller,
  { folder, env, pack = () => vendored(caller, libraryRoot), ...options }: NewOptions,
): Promise<NewResult> {
  const root = resolve(folder);
  const own = manifestOfFolder(root);
  const given = { ...options, ...(env !== undefined && { name: env }) };
  const answers = await projectAnswers(caller.io, given);
  const name = packageName(root);
  const sources = projectFiles(name, answers);
  refuseTaken(root, sources);
  const generated = withNewDraft(sources, (draft) =>
    generatedFiles(
      draft,
      stacksWithoutFindings(draft, answers.name),
      stillUndeployable(readRecord(root), draft, answers.name),
    ),
  );
  const library = await pack();

  const { files, notes } = besideExisting(root, own, sources);
  const manifest = completedManifest(own ?? { name }, library.manifest, library.path);
  const conflicts = staleGeneratedFiles(root, generated).flatMap(({ conflict }) => conflict ?? []);
  const others = [...generated, [library.path, library.tarball] as const].filter(([path]) => !exists(root, path));
  const packageJson = ['package.json', manifestText(manifest, textIn(root, 'package.json'))] as const;
  writeAll(root, new Map<string, string | Buffer>([...others, ...files, packageJson]));

  const scripts = Object.entries({ start: 'strongroom synth', test: 'jest' })
    .filter(([script, command]) => !manifest.scripts?.[script]?.includes(command))
    .map(([script, command]) => `Kept your script ${script}. Run npx ${command} in its place.`);
  const kept = [...(own ? ['Added the missing entries to package.json.'] : []), ...scripts, ...notes, ...conflicts];
  return {
    root,
    answers,
    tarball: library.path,
    kept,
    hasPodLogs: 'podLogs' in inputsFrom(answers).environment,
    examples: [...sources.values()].join().split(exampleMark).length - 1,
  };
}

/** npm refuses to install Strongroom into a package of the same name. */
function packageName(root: string): string {
  const name =
    basename(root)
      .toLowerCase()
      .match(/[a-z\d]+/g)
      ?.join('-') ?? 'strongroom';
  return name === 'strongroom' ? 'strongroom-project' : name;
}
