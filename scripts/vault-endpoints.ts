// Writes constructs/vault/acl/endpoint-table.ts from the OpenAPI document of a dev server. Needs `vault` on the PATH.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { libraryRoot } from '../config/library';
import { groupBy } from '../constructs/vault/acl/group-by';
import { runProgram } from '../synth/run-program';
import { startDevVault } from '../test/servers/dev-vault';
import { paragraph } from '../toolkit/text';

const engines = ['aws', 'database', 'kv', 'pki', 'ssh', 'transit'];
const authMethods = ['approle', 'jwt', 'kubernetes', 'userpass'];
const mounts = ['sys', 'identity', 'auth/token', ...authMethods.map((type) => `auth/${type}`), ...engines];

/** Endpoints that a dev server lists only in part, or that few policies name. The lint assumes that they have every operation. */
const omitted = [
  /^sys\/(activation-flags|internal|managed-keys|mfa|namespaces|pprof|replication|storage)\b/,
  /^identity\/(mfa|scim)\b/,
  /^pki\/.*\b(acme|cmp|est|scep|external-policy)\b/,
  /\^/,
];

interface Endpoint {
  readonly get?: { readonly parameters?: readonly { readonly name: string; readonly required?: boolean }[] };
  readonly [key: string]: unknown;
}

interface OpenApi {
  readonly info: { readonly version: string };
  readonly paths: Readonly<Record<string, Endpoint>>;
}

function needsOf(endpoint: Endpoint): string {
  if (endpoint['x-vault-unauthenticated']) return 'unauthenticated';
  const list = endpoint.get?.parameters?.find(({ name }) => name === 'list');
  const needs = {
    create: endpoint['post'] && endpoint['x-vault-createSupported'],
    read: endpoint.get && !list?.required,
    update: endpoint['post'],
    patch: endpoint['patch'],
    delete: endpoint['delete'],
    list,
    sudo: endpoint['x-vault-sudo'],
  };
  return Object.entries(needs)
    .flatMap(([name, needed]) => (needed ? name : []))
    .join(' ');
}

/** Writes parameters as wildcards of a policy. OpenAPI does not say which ones can contain slashes, but their names do. */
function withWildcards(path: string): string {
  return path
    .replace(/\/$/, '')
    .replace(/\{(path|prefix|url_lease_id)\}$/, '*')
    .replace(/\{\w+\}/g, '+');
}

function tableOf({ info, paths }: OpenApi): string {
  const kept = Object.keys(paths).filter((path) => !omitted.some((form) => form.test(path.slice(1))));
  const lines = mounts.flatMap((mount) => {
    const below = kept.filter((path) => path.startsWith(`/${mount}/`));
    const groups = [...groupBy(below, (path) => needsOf(paths[path]!))].sort(([a], [b]) => (a < b ? -1 : 1));
    const rows = groups.flatMap(([needs, group]) => {
      const names = new Set(group.map((path) => withWildcards(path.slice(mount.length + 2))));
      return paragraph('', `${needs}: ${[...names].sort().join(' ')};`, 2).map((line) => `    ${line}`);
    });
    return [`  ${mount.includes('/') ? `'${mount}'` : mount}: \``, ...rows.slice(0, -1), `${rows.at(-1)}\`,`];
  });
  return `// Written by \`npm run endpoints\` from the OpenAPI document of Vault ${info.version}.

/** Endpoints of each type of mount, as \`<capabilities>: <paths>;\`. A write needs \`create\` only where it is listed. */
export const ENDPOINT_TABLE: Readonly<Record<string, string>> = {
${lines.join('\n')}
};
`;
}

runProgram(async () => {
  const { root, stop } = await startDevVault();
  try {
    for (const type of engines)
      await root.expect('POST', `sys/mounts/${type}`, { body: { type: type === 'kv' ? 'kv-v2' : type } });
    for (const type of authMethods) await root.expect('POST', `sys/auth/${type}`, { body: { type } });
    const openApi = (await root.expect('GET', 'sys/internal/specs/openapi', { seconds: 120 })) as OpenApi;
    writeFileSync(join(libraryRoot, 'constructs/vault/acl/endpoint-table.ts'), tableOf(openApi));
  } finally {
    await stop();
  }
});
