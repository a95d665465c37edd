import { readdirSync, statSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import { UserError } from '../../../constructs/user-error';
import type { Policy } from '../../../constructs/vault/acl/acl';
import { groupBy } from '../../../constructs/vault/acl/group-by';
import { parseWith } from '../../../constructs/vault/acl/parse';
import type { PolicyRule } from '../../../constructs/vault/acl/rule';
import { encodingOf, type Input, type Limit, MiB, readFileInput, textOf } from '../../input/read-input';
import type { Io } from '../../io';
import { printable } from '../../text';
import { checkJson, withPlace } from './request';

/** The default of `max_json_string_value_length`, and of `max_entry_size` in Raft. */
const limit: Limit = { bytes: MiB, of: 'a policy in Vault' };

export interface ParsedPolicy {
  readonly rules: readonly PolicyRule[];
  /** Parts of the text that Vault accepts, but ignores. */
  readonly ignored: readonly { readonly line: number; readonly message: string }[];
}

export interface PolicyFile extends Policy, ParsedPolicy {
  readonly file: string;
}

/** @throws UserError if Vault would refuse the text. */
export function parsePolicy(text: string): ParsedPolicy {
  if (text === '') throw new UserError('the policy is empty, which Vault refuses. Add a rule.');
  if (Buffer.byteLength(text) > limit.bytes)
    throw new UserError(`the policy is larger than 1 MiB, the limit in Vault.`);
  const ignored: ParsedPolicy['ignored'][number][] = [];
  for (const [index, line] of text.split('\n').entries()) {
    if (/^[ \t]*(#|\/\/)[^\r]*\r.*\bpath\b/s.test(line)) {
      const message =
        'The lines end with CR alone, so Vault reads the rules after this comment as a part of it. Save the file with LF.';
      ignored.push({ line: index + 1, message });
    }
  }
  return { rules: parseWith(text, (line, message) => ignored.push({ line, message })).rules, ignored };
}

export function readPolicyInput(file: string): Input {
  return readFileInput(file, limit);
}

/** The name of a policy is the name of its file, without the extension. */
export function readPolicy(io: Io, file: string, input: Input = readPolicyInput(file)): PolicyFile {
  const encoding = encodingOf(input.bytes);
  const text = textOf(input);
  if (encoding !== 'UTF-8')
    throw new UserError(
      `${input.name} is ${encoding}, which Vault refuses. Save it as UTF-8 without a byte order mark.`,
    );
  if (text === '') throw new UserError(`${input.name} is empty, and Vault refuses an empty policy. Add a rule.`);
  const inner = withPlace(`${file}, `, () => policyInBody(text));
  if (inner !== undefined)
    io.info(printable(`${file} is the body of an API call. Line numbers refer to the text in its field "policy".`));
  return { name: basename(file, extname(file)), file, ...withPlace(`${file}, `, () => parsePolicy(inner ?? text)) };
}

/** Returns the policy in the body of a request to `sys/policies/acl`, or of its response. */
function policyInBody(text: string): string | undefined {
  let body: { path?: unknown; policy?: unknown; data?: { policy?: unknown } } | null;
  try {
    body = JSON.parse(text);
  } catch {
    return undefined;
  }
  const policy = body?.policy ?? body?.data?.policy;
  if (typeof policy !== 'string' || body?.path !== undefined) return undefined;
  checkJson(text);
  return policy;
}

/** Names policies after their files' paths where the names are equal, so that each message names one file. */
export function withDistinctNames(policies: readonly PolicyFile[]): readonly PolicyFile[] {
  const byName = groupBy(policies, ({ name }) => name);
  return policies.map((policy) => (byName.get(policy.name)!.length > 1 ? { ...policy, name: policy.file } : policy));
}

export function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    // Reading the file reports the reason.
    return false;
  }
}

/** Returns the HCL and JSON files below a folder, sorted. Hidden folders, `node_modules` and links to folders are not searched. */
export function filesBelow(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules')
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return filesBelow(path);
      return /\.(hcl|json)$/i.test(entry.name) && !isFolder(path) ? path : [];
    });
}

/** Tells a policy, also a broken one, from the other files of a folder, such as a server's configuration or `package.json`. */
export function looksLikePolicy(file: string, { bytes }: Input): boolean {
  // Without its zero bytes, ASCII in UTF-16 is ASCII.
  const text = bytes.toString('latin1').replaceAll('\0', '');
  if (text === '') return /\.hcl$/i.test(file);
  // A label can have wrong quotes, or none.
  return (
    /^[ \t]*paths?[ \t][^=\r\n{]*\{/im.test(text) ||
    /\bpaths?[ \t]*\\?"[^"\n]*"\s*\{|"path"\s*:\s*(\[\s*)?\{/i.test(text)
  );
}
