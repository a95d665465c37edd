import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load, loadAll } from 'js-yaml';
import type { KubernetesObject } from '../../constructs/platform/custom-resources';
import { byName, type Entry } from '../../scripts/api/entry';

export interface DeployedStack {
  readonly name: string;
  readonly environment: { readonly name: string };
  readonly json: {
    readonly terraform?: { readonly backend?: { readonly s3?: Readonly<Record<string, unknown>> } };
    readonly resource?: Readonly<Record<string, object>>;
  };
}

const leaf = (name: string): Entry => ({ name, children: [] });

/** Names and states of stacks. */
export function statesOf(stacks: readonly DeployedStack[]): readonly string[] {
  return stacks
    .map(
      ({ name, json }) =>
        `${name} s3://${json.terraform?.backend?.s3?.['bucket']}/${json.terraform?.backend?.s3?.['key']}`,
    )
    .sort();
}

export function addressesOf({ json }: DeployedStack): readonly string[] {
  return Object.entries(json.resource ?? {}).flatMap(([type, resources]) =>
    Object.keys(resources).map((id) => `${type}.${id}`),
  );
}

/** Lists each address once, below the names of all stacks that have it. */
export function sharedAddresses(stacks: readonly DeployedStack[]): readonly Entry[] {
  const owners = new Map<string, string[]>();
  for (const stack of [...stacks].sort(byName)) {
    const part = stack.name.slice(stack.environment.name.length);
    for (const address of addressesOf(stack))
      owners.set(`${part} ${address}`, [...(owners.get(`${part} ${address}`) ?? []), stack.name]);
  }
  const groups = new Map<string, Entry[]>();
  for (const key of [...owners.keys()].sort()) {
    const names = owners.get(key)!.join(' ');
    groups.set(names, [...(groups.get(names) ?? []), leaf(key.split(' ')[1]!)]);
  }
  return [...groups].map(([name, children]) => ({ name, children }));
}

/** Files and names of workflows. Roles in AWS and Vault trust the files, and branch rules name the workflows. */
export function workflowsOf(root: string): readonly string[] {
  return filesIn(root, '.github/workflows').map(
    (file) => `${file} ${(load(readFileSync(join(root, file), 'utf8')) as { name: string }).name}`,
  );
}

/** Each object that Argo CD applies, with its file. Argo CD deletes an object that is no longer there. */
export function manifestObjects(root: string): readonly string[] {
  return filesIn(root, 'manifests').flatMap((file) =>
    (loadAll(readFileSync(join(root, file), 'utf8')) as KubernetesObject[]).map(
      ({ kind, metadata }) => `${file} ${kind} ${metadata.namespace}/${metadata.name}`,
    ),
  );
}

function filesIn(root: string, folder: string): readonly string[] {
  const files = readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' });
  return files.flatMap((file) => (/\.ya?ml$/.test(file) ? `${folder}/${file}` : [])).sort();
}
