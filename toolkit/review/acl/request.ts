import { shown } from '../../../constructs/explain';
import { UserError } from '../../../constructs/user-error';
import { MAX_NESTING } from '../../../constructs/vault/acl/hcl-lexer';
import { type Identity, isKnownDirective } from '../../../constructs/vault/acl/templates';

const MAX_PATH = 2048;

/** Refuses a path that Vault's policies would not see in this form. */
export function checkPath(place: string, path: string): void {
  const refuse = (reason: string): never => {
    throw new UserError(`${place}: ${shown(path)} ${reason}`);
  };
  if (path.length > MAX_PATH) refuse(`is longer than ${MAX_PATH} characters, the limit for a path.`);
  if (/^(https?:\/\/|\/?v1\/)/.test(path))
    refuse('is not an API path. Write it without the address and /v1/, for example secret/data/app.');
  if (/\?\w+=/.test(path))
    refuse('has a query. Give its parameters as data, and use the operation list for list=true.');
  if (/[^/]\/\/|(^|\/)\.\.?(\/|$)/.test(path))
    refuse("has '//', '.' or '..', which Vault 2 does not accept. Remove it.");
}

/** Refuses a name that no template can have. */
export function checkIdentity(place: string, identity: Identity): void {
  const unknown = Object.keys(identity).find((name) => !isKnownDirective(name));
  if (unknown === undefined) return;
  throw new UserError(
    `${place}: ${shown(unknown)} is not a template of Vault. Write the text between {{ and }}, for example identity.entity.metadata.team.`,
  );
}

/** Refuses valid JSON that repeats a key, of which `JSON.parse` keeps only the last, or that is nested too deeply. */
export function checkJson(json: string): void {
  const open: Set<string>[] = [];
  for (const [token, text, colon] of json.matchAll(/("[^"\\]*(?:\\.[^"\\]*)*")\s*(:)?|[{}[\]]/g)) {
    if (token === '{' || token === '[') open.push(new Set());
    else if (text === undefined) open.pop();
    if (open.length > MAX_NESTING)
      throw new UserError(`the JSON is nested deeper than ${MAX_NESTING} levels, the limit.`);
    if (colon === undefined) continue;
    const key: string = JSON.parse(text!);
    if (open.at(-1)!.has(key)) throw new UserError(`the field ${shown(key)} is given twice. Give it once.`);
    open.at(-1)!.add(key);
  }
}

/** Runs `action`, and puts the place before the message of a `UserError`. */
export function withPlace<Result>(place: string, action: () => Result): Result {
  try {
    return action();
  } catch (error) {
    throw error instanceof UserError ? new UserError(`${place}${error.message}`) : error;
  }
}
