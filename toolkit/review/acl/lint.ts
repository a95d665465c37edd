import { resolve } from 'node:path';
import { UserError } from '../../../constructs/user-error';
import type { FindingOf } from '../../../constructs/vault/acl/finding';
import { groupBy } from '../../../constructs/vault/acl/group-by';
import { lintNames } from '../../../constructs/vault/acl/lint-names';
import { review } from '../../../constructs/vault/acl/review';
import type { Caller } from '../../context';
import { counted, printable } from '../../text';
import {
  filesBelow,
  isFolder,
  looksLikePolicy,
  type PolicyFile,
  readPolicy,
  readPolicyInput,
  withDistinctNames,
} from './policy-file';
import { withPlace } from './request';

export interface LintOptions {
  /** Files and folders. */
  readonly paths: readonly string[];
  readonly together?: boolean;
}

export interface FileFinding extends FindingOf<string> {
  readonly file: string;
}

export interface LintResult {
  /** The policy files that were read. */
  readonly files: readonly string[];
  readonly findings: readonly FileFinding[];
  /** Number of inputs that could not be checked. `io` has received the reasons. */
  readonly errors: number;
}

/** Lints every policy file that can be read. */
export function lintFiles({ io }: Pick<Caller, 'io'>, { paths, together }: LintOptions): LintResult {
  let errors = 0;
  const attempt = <Item>(action: () => readonly Item[]): readonly Item[] => {
    try {
      return action();
    } catch (error) {
      if (!(error instanceof UserError || (error instanceof Error && 'syscall' in error))) throw error;
      io.info(printable(error.message));
      errors += 1;
      return [];
    }
  };
  const seen = new Set<string>();
  const skipped: string[] = [];
  const read = (file: string, named: boolean): readonly PolicyFile[] => {
    if (seen.has(resolve(file))) return [];
    const input = readPolicyInput(file);
    if (!named && !looksLikePolicy(file, input)) {
      skipped.push(file);
      return [];
    }
    seen.add(resolve(file));
    return [readPolicy(io, file, input)];
  };
  const readFolder = (folder: string): readonly PolicyFile[] => {
    const [files, before] = [filesBelow(folder), skipped.length];
    const found = files.flatMap((file) => attempt(() => read(file, false)));
    if (skipped.length - before < files.length) return found;
    skipped.length = before;
    throw new UserError(`'${folder}' has no policy in a file that ends in .hcl or .json. Name the files.`);
  };

  const policies = paths.flatMap((path) => attempt(() => (isFolder(path) ? readFolder(path) : read(path, true))));
  if (skipped.length > 0) {
    const names = `${skipped.slice(0, 5).join(', ')}${skipped.length > 5 ? ', …' : ''}`;
    io.info(printable(`Skipped ${counted(skipped.length, 'file')} without a path stanza: ${names}`));
  }
  const tokens = together ? [policies] : policies.map((policy) => [policy]);
  const findings = tokens.flatMap((token) => attempt(() => findingsOf(token)));
  return { files: policies.map(({ file }) => file), findings, errors };
}

function findingsOf(token: readonly PolicyFile[]): readonly FileFinding[] {
  const distinct = withDistinctNames(token);
  const found = withPlace(token.length === 1 ? `${token[0]!.file}: ` : '', () => review(distinct));
  // A finding without a path is about the name, which can differ from the distinct one.
  const byPolicy = groupBy(
    found.filter(({ path }) => path !== undefined),
    ({ policy }) => policy,
  );
  return token.flatMap(({ name, file, ignored }, index) =>
    [
      ...lintNames([{ name, rules: [] }]),
      ...ignored.map((part) => ({ lint: 'ignored-text', policy: name, ...part })),
      ...(byPolicy.get(distinct[index]!.name) ?? []),
    ]
      .map((finding) => ({ ...finding, policy: name, file }))
      .sort((a, b) => (a.line ?? 0) - (b.line ?? 0)),
  );
}
