import { existsSync, statSync } from 'node:fs';
import { InvalidArgumentError } from 'commander';

/**
 * Checks the value of an option before its command starts.
 *
 * @param rule Completes `'<value>' is not …`.
 */
function valid(form: RegExp | ((value: string) => boolean), rule: string) {
  return (value: string): string => {
    if (form instanceof RegExp ? form.test(value) : form(value)) return value;
    throw new InvalidArgumentError(`is not ${rule}`);
  };
}

const isFolder = (path: string) => statSync(path, { throwIfNoEntry: false })?.isDirectory() ?? false;

export const seconds = valid(/^[1-9]\d*$/, 'a number of seconds.');
export const jsonObject = valid(isJsonObject, `a JSON object. Write it as '{"ttl": "1h"}'.`);
export const apiPath = valid(/^(?!\/?v1\/)./, 'an API path. Write it without /v1/, for example secret/data/app.');
export const secretPath = valid(/^[^/\s]+(\/[^/\s]+)+$/, 'the API path of a secret. Write it as shop/data/canary.');
export const existingFolder = valid(isFolder, 'an existing folder.');
export const existingFile = valid(
  (path) => !isFolder(path) && statSync(path, { throwIfNoEntry: false }) !== undefined,
  'an existing file.',
);
export const newOrExistingFile = valid((path) => path !== '' && !isFolder(path), 'a file.');
export const newOrExistingFolder = valid((path) => path !== '' && (isFolder(path) || !existsSync(path)), 'a folder.');
export const holder = valid(/^[a-z][a-z\d-]*$/, 'the name of a holder. Use a name from the environment file.');
export const nonce = valid(
  /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/,
  'a nonce. Copy it from the terminal where the attempt was started.',
);
export const snapshotName = valid(
  /^(latest|\d{8}_\d{6}[\w-]*)$/,
  'the name of a snapshot. Use latest, or a name that npx strongroom snapshot list shows.',
);

function isJsonObject(text: string): boolean {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === 'object' && value !== null && !Array.isArray(value);
  } catch {
    return false;
  }
}
