import { pipeline } from 'node:stream/promises';
import { z } from 'zod';
import { listed, mistakesIn, shown } from '../../../constructs/explain';
import { UserError } from '../../../constructs/user-error';
import { Acl, type Policy } from '../../../constructs/vault/acl/acl';
import { decidingTemplates, identityFor } from '../../../constructs/vault/acl/deciding-templates';
import { operations } from '../../../constructs/vault/acl/operations';
import { type Limit, type Line, MiB, readLines } from '../../input/read-input';
import { type ParsedPolicy, parsePolicy } from './policy-file';
import { checkIdentity, checkJson, checkPath, withPlace } from './request';

const schema = z.object({
  policies: z.array(z.string()),
  path: z.string(),
  op: z.enum(operations),
  data: z.record(z.string(), z.unknown()).nullish(),
  wrap_ttl_s: z.number().nonnegative().nullish(),
  identity: z.record(z.string(), z.string()).nullish(),
});
const fields = Object.keys(schema.shape);
/** A test vector has the expected decision beside the request. */
const expected = ['allowed', 'sudo', 'capabilities'];
const format = 'Write {"policies": ["<HCL>"], "path": "<path>", "op": "<operation>"}.';

const limit: Limit = { bytes: 4 * MiB, of: 'a request' };
/** Length of the policies whose parsed form stays in memory. */
const cacheLength = 2 * MiB;

interface Token {
  readonly policies: readonly (Policy & ParsedPolicy)[];
  /** Set if no rule has a template, so that it decides for every client. */
  readonly acl: Acl | undefined;
}

/** Reads a request from each line that is not blank, and writes a decision or an error for each. `docs/guides/acl.md` describes both. */
export async function decide(input: AsyncIterable<Buffer | string>, output: NodeJS.WritableStream): Promise<void> {
  const tokenOf = cachedTokens();
  let stopped: unknown;
  async function* answers(): AsyncGenerator<string> {
    try {
      for await (const line of readLines(limit, input)) yield `${JSON.stringify(answerTo(line, tokenOf))}\n`;
    } catch (error) {
      // An error within the pipeline would discard the answers that are not written yet.
      stopped = error;
    }
  }
  await pipeline(answers, output, { end: false });
  if (stopped) throw stopped;
}

function answerTo(line: Line, tokenOf: (texts: readonly string[]) => Token): object {
  if ('error' in line) return { error: line.error.message };
  try {
    const { policies: texts, path, op, data, wrap_ttl_s: ttl, identity: given } = requestIn(line.text);
    const request = { path, op, data: data ?? {}, ...(typeof ttl === 'number' && { wrapTtlSeconds: ttl }) };
    const identity = identityFor(path, given ?? {});
    const { policies, acl: forAll } = tokenOf(texts);
    const acl = forAll ?? new Acl(policies, { identity });
    const { allowed, sudo } = acl.decide(request);
    const templates = forAll
      ? []
      : decidingTemplates(policies, request, identity, (one) => one.decide(request).allowed);
    const warnings = policies.flatMap(({ name, ignored }) =>
      ignored.map((part) => `${name}: line ${part.line}: ${part.message}`),
    );
    return {
      ...{ allowed: allowed && templates.length === 0, sudo, capabilities: acl.capabilities(path) },
      ...(templates.length > 0 && { depends_on: [...new Set(templates.flatMap((one) => Object.keys(one.identity)))] }),
      ...(warnings.length > 0 && { warnings }),
    };
  } catch (error) {
    return { error: (error as Error).message };
  }
}

function requestIn(line: string): z.infer<typeof schema> {
  let request: unknown;
  try {
    request = JSON.parse(line);
  } catch {
    throw new UserError(`${shown(line)} is not JSON. ${format}`);
  }
  checkJson(line);
  const keys = typeof request === 'object' && request && !Array.isArray(request) ? Object.keys(request) : [];
  const unknown = keys.find((key) => !fields.includes(key) && !expected.includes(key));
  if (unknown !== undefined) throw new UserError(`there is no field ${shown(unknown)}. Use ${listed(fields)}.`);
  const { data } = schema.safeParse(request);
  if (!data) throw new UserError(`${mistakesIn(schema, request)[0]} ${format}`);
  checkPath('path', data.path);
  checkIdentity('identity', data.identity ?? {});
  // zod's copy of `data` lacks a parameter that is named `__proto__`.
  return request as typeof data;
}

function cachedTokens(): (texts: readonly string[]) => Token {
  const tokens = new Map<string, Token>();
  let length = 0;
  return (texts) => {
    const key = JSON.stringify(texts);
    const known = tokens.get(key);
    if (known) return known;
    if (length + key.length > cacheLength) {
      tokens.clear();
      length = 0;
    }
    const policies = texts.map((text, index) => {
      const name = `policies.${index}`;
      return { name, ...withPlace(`${name}: `, () => parsePolicy(text)) };
    });
    const templated = policies.some(({ rules }) => rules.some(({ path }) => path.includes('{{')));
    const token = { policies, acl: templated ? undefined : new Acl(policies) };
    tokens.set(key, token);
    length += key.length;
    return token;
  };
}
