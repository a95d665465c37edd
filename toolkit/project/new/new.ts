import { basename, relative, resolve } from 'node:path';
import { stillUndeployable } from '../../../checks/changes/undeployed';
import { ask } from '../../../cli/terminal/prompt';
import { libraryRoot } from '../../../config/library';
import { readRecord } from '../../../synth/record';
import { counted, paragraph } from '../../text';
import { stacksWithoutFindings, withNewDraft } from '../draft';
import { podLogsNote } from '../env-new/env-files';
import { generatedFiles, staleGeneratedFiles } from '../generated/generated-files';
import { exampleMark } from '../source-text';
import { completedManifest, manifestText } from '../update/manifest';
import { type Vendored, vendored } from '../update/vendor';
import { writeAll } from '../write-all';
import { type ProjectAnswers, projectAnswers } from './answers';
import { besideExisting, exists, manifestOfFolder, refuseTaken, textIn } from './existing-files';
import { projectFiles } from './project-files';

interface NewOptions extends Partial<Omit<ProjectAnswers, 'name'>> {
  /** Name of the first environment. */
  readonly env?: string;
}

/**
 * Writes a project. Nothing is written before all answers are valid, the stacks have no findings, and Strongroom is packed.
 *
 * @param packed Packs Strongroom. @default - the copy that is running
 */
export async function createProject(
  folder: string,
  { env, ...options }: NewOptions,
  packed: () => Promise<Vendored> = () => vendored(libraryRoot),
): Promise<void> {
  const root = resolve(folder);
  const own = manifestOfFolder(root);
  const given = { ...options, ...(env !== undefined && { name: env }) };
  const answers = await projectAnswers(given, process.stdin.isTTY ? ask : undefined);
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
  const library = await packed();

  const { files, notes } = besideExisting(root, own, sources);
  const manifest = completedManifest(own ?? { name }, library.manifest, library.path);
  const conflicts = staleGeneratedFiles(root, generated).flatMap(({ conflict }) => conflict ?? []);
  const others = [...generated, [library.path, library.tarball] as const].filter(([path]) => !exists(root, path));
  const packageJson = ['package.json', manifestText(manifest, textIn(root, 'package.json'))] as const;
  writeAll(root, new Map<string, string | Buffer>([...others, ...files, packageJson]));

  const place = relative('.', root);
  console.log(
    `Wrote a project to ${place || 'this folder'}: the environment ${answers.name}, the tenant ${answers.tenant}, a test and the pipelines.`,
  );
  console.log(`It depends on ${library.path}. Commit that file too.`);
  const scripts = Object.entries({ start: 'strongroom synth', test: 'jest' })
    .filter(([script, command]) => !manifest.scripts?.[script]?.includes(command))
    .map(([script, command]) => `Kept your script ${script}. Run npx ${command} in its place.`);
  const kept = [...(own ? ['Added the missing entries to package.json.'] : []), ...scripts, ...notes, ...conflicts];
  if (kept.length > 0) console.log(`\n${kept.join('\n')}`);
  if (sources.get(`environments/${answers.name}.ts`)?.includes('podLogs:'))
    console.log(['', ...paragraph('', podLogsNote(answers.name))].join('\n'));
  const examples = [...sources.values()].join().split(exampleMark).length - 1;
  if (examples > 0)
    console.log(
      `\nenvironments/ has ${counted(examples, 'example value')}, each marked by a comment. Replace them before you deploy.`,
    );
  const commands = [...(place ? [`cd ${quoted(place)}`] : []), 'npm install', 'npm start', 'npm test'];
  console.log(`\nNow run:\n  ${commands.join('\n  ')}`);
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

function quoted(path: string): string {
  return /^[\w./][\w./-]*$/.test(path) ? path : `'./${path.replaceAll("'", "'\\''")}'`;
}
