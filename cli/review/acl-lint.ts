import { type FileFinding, type LintOptions, lintFiles } from '../../toolkit/review/acl/lint';
import { counted, paragraph, printable } from '../../toolkit/text';
import { caller } from '../caller';
import { colour } from '../terminal/colour';

/** Exits with 1 if a file cannot be read, else with 2 if there are findings. */
export function lintCommand(
  paths: readonly string[],
  { json, ...options }: Omit<LintOptions, 'paths'> & { readonly json?: boolean },
): void {
  const { files, findings, errors } = lintFiles(caller(), { ...options, paths });
  if (errors > 0 || findings.length > 0) process.exitCode = errors > 0 ? 1 : 2;
  if (files.length === 0) return;
  if (json) console.log(JSON.stringify(findings, null, 2));
  else console.log([...findings.flatMap(linesOf), summaryOf(files.length, findings.length, errors)].join('\n'));
}

function linesOf({ lint, file, path, line, message }: FileFinding): readonly string[] {
  const place = printable(line ? `${file}:${line}:` : `${file}:`);
  const head = [place, colour.yellow(lint), ...(path ? [printable(`"${path}"`)] : [])];
  return [head.join(' '), ...paragraph('  ', printable(message))];
}

function summaryOf(files: number, findings: number, errors: number): string {
  const verdict = (findings > 0 ? colour.red : colour.green)(counted(findings, 'finding'));
  return [counted(files, 'file'), verdict, ...(errors > 0 ? [colour.red(counted(errors, 'error'))] : [])].join(', ');
}
