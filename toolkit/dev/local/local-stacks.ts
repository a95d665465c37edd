import { join } from 'node:path';
import { providers } from '../../../config/versions';
import { localPasswords, only, type StandIns } from '../../../constructs/vault/internal/kinds/local';
import { type SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import { type Block, blocks, texts } from '../../../synth/terraform-json';
import type { Mount } from './mounts';
import { Selection } from './selection';

/** A part of a stack that the throw-away Vault does not get. */
export interface LeftOut {
  readonly stack: string;
  readonly address: string;
  /** Construct path. */
  readonly path: string;
  /** Completes "It …". */
  readonly reason: string;
}

export interface LocalStacks {
  readonly stacks: readonly SynthesizedStack[];
  readonly leftOut: readonly LeftOut[];
  /** Must exist before the stacks are applied. */
  readonly expectedMounts: readonly Mount[];
}

export interface LocalPlace extends StandIns {
  /** Address of the throw-away Vault. */
  readonly address: string;
  /** Gets a folder for each stack, with its state. */
  readonly folder: string;
}

/** Without a backend, the state is a file in the folder of the stack. */
export const terraformBlock = {
  required_providers: { vault: { source: 'hashicorp/vault', version: providers.vault } },
};

/**
 * Returns stacks that reach nothing real. They are built from nothing, so a block that this file does not name is never applied.
 *
 * @param all All stacks of one environment.
 */
export function localStacks(all: readonly SynthesizedStack[], place: LocalPlace): LocalStacks {
  const inVault = all.filter((stack) => stack.uses('vault'));
  const selection = new Selection(inVault, place);
  const stacks = inVault.map((stack) => {
    const { name, environment } = stack;
    const dependencies = new Set(stack.dependencies);
    for (const earlier of dependencies)
      for (const next of all.find((other) => other.name === earlier)?.dependencies ?? []) dependencies.add(next);
    const identity = { name, environment, dependencies: [...dependencies], directory: join(place.folder, name) };
    return new SynthesizedStack(identity, localJson(stack, selection, place.address));
  });
  const leftOut = inVault.flatMap((stack) => leftOutOf(stack, selection));
  return { stacks, leftOut, expectedMounts: selection.expectedMounts };
}

function localJson(stack: SynthesizedStack, selection: Selection, address: string): Block {
  const inVault = (name: string) => blocks(stack.json[name]).filter(({ from }) => String(from).startsWith('vault_'));
  const sections = {
    terraform: terraformBlock,
    provider: { vault: [{ address }] },
    variable: {
      [localPasswords.writeOnly]: { type: 'string', sensitive: true, ephemeral: true },
      [localPasswords.stored]: { type: 'string', sensitive: true },
    },
    resource: section(stack, stack.allResources(), selection),
    data: section(stack, stack.allData(), selection),
    moved: inVault('moved').map((block) => only(block, 'from', 'to')),
    removed: inVault('removed').map((block) => only(block, 'from', 'lifecycle')),
  };
  return Object.fromEntries(Object.entries(sections).filter(([, content]) => Object.keys(content).length > 0));
}

function section(stack: SynthesizedStack, elements: readonly SynthesizedElement[], selection: Selection): Block {
  const byType: Record<string, Record<string, Block>> = {};
  for (const element of elements) {
    const decision = selection.decisionOn(element);
    if ('reason' in decision) continue;
    const { type, address, path } = element;
    byType[type] ??= {};
    byType[type][address.split('.').at(-1)!] = {
      '//': { metadata: { path } },
      ...decision.config,
      ...metaArguments(stack, element, selection),
    };
  }
  return byType;
}

/** A resource that waited for one that is left out now waits for what that one waited for. */
function metaArguments(stack: SynthesizedStack, { config }: SynthesizedElement, selection: Selection): Block {
  const elementAt = (reference: string) => stack.at(/(data\.)?[\w-]+\.[\w-]+/.exec(reference)?.[0] ?? '');
  const isApplied = (reference: string): boolean => {
    const element = elementAt(reference);
    return element !== undefined && selection.isApplied(element);
  };
  const earlier = new Set(texts(config['depends_on']));
  for (const reference of earlier)
    if (!isApplied(reference)) for (const next of texts(elementAt(reference)?.config['depends_on'])) earlier.add(next);
  const [given = {}] = blocks(config['lifecycle']);
  const triggers = texts(given['replace_triggered_by']).filter(isApplied);
  const lifecycle = {
    ...only(given, 'prevent_destroy', 'create_before_destroy', 'ignore_changes'),
    ...(triggers.length > 0 && { replace_triggered_by: triggers }),
  };
  return { depends_on: [...earlier].filter(isApplied), lifecycle };
}

function leftOutOf(stack: SynthesizedStack, selection: Selection): readonly LeftOut[] {
  const elements = [...stack.allResources(), ...stack.allData(), ...stack.allEphemeral()].flatMap((element) => {
    const decision = selection.decisionOn(element);
    return 'reason' in decision ? { ...element, ...decision } : [];
  });
  const modules = stack.modules.map((module) => ({ ...module, reason: 'is a module, which can contain anything' }));
  const imports = blocks(stack.json['import']).map(({ to }) => ({
    address: `import.${to}`,
    path: stack.at(String(to))?.path ?? stack.name,
    reason: 'is an import from the real Vault: a new object takes its place',
  }));
  return [...elements, ...modules, ...imports].map(({ address, path, reason }) => ({
    stack: stack.name,
    address,
    path,
    reason,
  }));
}
