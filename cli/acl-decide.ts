import { pipeline } from 'node:stream/promises';
import { z } from 'zod';
import { mistakesIn, shown } from '../constructs/explain';
import { UserError } from '../constructs/user-error';
import { Acl } from '../constructs/vault/acl/acl';
import { operations } from '../constructs/vault/acl/operations';
import { parse } from '../constructs/vault/acl/parse';

const schema = z.object({
  policies: z.array(z.string()),
  path: z.string(),
  op: z.enum(operations),
  data: z.record(z.string(), z.unknown()).nullish(),
  wrap_ttl_s: z.number().nonnegative().nullish(),
});
const format = 'Write {"policies": ["<HCL>"], "path": "<path>", "op": "<operation>"}.';

/** Number of tokens whose parsed policies stay in memory. */
const cacheSize = 1000;

/** Reads a request from each line, and writes a decision or an error for each. `docs/acl.md` describes both. */
export async function decide(input: NodeJS.ReadStream, output: NodeJS.WritableStream): Promise<void> {
  await pipeline(input.setEncoding('utf8'), decisions, output, { end: false });
}

async function* decisions(chunks: AsyncIterable<string>): AsyncGenerator<string> {
  const cache = new Map<string, Acl>();
  let rest = '';
  for await (const chunk of chunks) {
    const lines = (rest + chunk).split('\n');
    rest = lines.pop()!;
    yield lines.map((line) => decisionFor(line, cache)).join('');
  }
  if (rest !== '') yield decisionFor(rest, cache);
}

function decisionFor(line: string, cache: Map<string, Acl>): string {
  try {
    const { policies, path, op, data, wrap_ttl_s: ttl } = requestIn(line);
    const key = JSON.stringify(policies);
    const acl = cache.get(key) ?? new Acl(policies.map(policyFrom));
    if (cache.size >= cacheSize) cache.clear();
    cache.set(key, acl);
    const { allowed, sudo } = acl.decide({
      path,
      op,
      data: data ?? {},
      ...(typeof ttl === 'number' && { wrapTtlSeconds: ttl }),
    });
    return `${JSON.stringify({ allowed, sudo, capabilities: acl.capabilities(path) })}\n`;
  } catch (error) {
    return `${JSON.stringify({ error: (error as Error).message })}\n`;
  }
}

function requestIn(line: string): z.infer<typeof schema> {
  let request: unknown;
  try {
    request = JSON.parse(line);
  } catch {
    throw new UserError(`${shown(line)} is not JSON. ${format}`);
  }
  const { data } = schema.safeParse(request);
  if (data) return data;
  throw new UserError(`${mistakesIn(schema, request)[0]} ${format}`);
}

function policyFrom(text: string, index: number) {
  const name = `policies.${index}`;
  try {
    return { name, rules: parse(text).rules };
  } catch (error) {
    throw new UserError(`${name}: ${(error as Error).message}`);
  }
}
