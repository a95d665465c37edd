// Compares the recorded resources of one environment with its stacks.
import { isDeepStrictEqual } from 'node:util';
import { isMount } from '../../constructs/terraform/identity';
import { vaultResources } from '../../constructs/vault/internal/kinds/lookup';
import { type ProjectRecord, type RecordedResource, typeOf } from '../../synth/record';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import { protectedTypes } from '../guardrails/rules/data-survives';
import { fixedArgumentsOf } from './fixed-arguments';
import { entryOf } from './record';
import type { Refusal } from './refusal';
import { changedSources } from './secret-sources';
import { moveSteps, removalSteps, renamingSteps, restackingSteps } from './steps';

/** A resource of the record, or of the program. */
interface Entry extends RecordedResource {
  readonly part: string;
  readonly address: string;
  readonly type: string;
}

/** The resources of the program. */
interface Program {
  /** By stack and by each address that moves to it. */
  readonly byAddress: ReadonlyMap<string, Entry>;
  readonly byId: ReadonlyMap<string | undefined, Entry>;
  /** Those that no recorded resource moves to. */
  readonly added: readonly Entry[];
}

type Reason = Pick<Refusal, 'problem' | 'steps'>;

/** @param recorded By stack. Stacks that no longer exist are left out of the comparison. */
export function refusedResources(
  recorded: ProjectRecord['environments'][string],
  stacks: readonly SynthesizedStack[],
): readonly Omit<Refusal, 'environment'>[] {
  const before = stacks.flatMap(({ part }) =>
    Object.entries(recorded[part] ?? {}).map(([address, resource]) => {
      const type = typeOf(address);
      // An earlier release can have recorded the type without protection.
      return { ...resource, part, address, type, data: resource.data === true || protectedTypes.includes(type) };
    }),
  );
  const program = programOf(stacks, before);
  const refused = before.flatMap((was) => {
    const is = program.byAddress.get(`${was.part} ${was.address}`);
    const reasons = [...(is ? changesOf(was, is, program) : whyGone(was, program)), ...passedOn(was, is, program)];
    return reasons.map((reason) => ({ was, isGone: !is, ...reason }));
  });
  const gone = refused.filter(({ isGone }) => isGone).map(({ was }) => was);
  return refused
    .filter(({ was, isGone }) => !isGone || !gone.some((other) => isInside(was, other)))
    .map(({ was, problem, steps }) => ({ at: `${was.part}/${was.path}`, problem, steps }));
}

function programOf(stacks: readonly SynthesizedStack[], before: readonly Entry[]): Program {
  const byAddress = new Map<string, Entry>();
  for (const stack of stacks) {
    for (const resource of stack.allResources()) {
      const { address, type } = resource;
      const entry = { ...entryOf(stack, resource), part: stack.part, address, type };
      for (const one of stack.moves.history(address)) byAddress.set(`${stack.part} ${one}`, entry);
    }
  }
  const all = [...new Set(byAddress.values())];
  const kept = new Set(before.map(({ part, address }) => byAddress.get(`${part} ${address}`)));
  const byId = new Map(all.filter(({ id }) => id !== undefined).map((one) => [one.id, one]));
  return { byAddress, byId, added: all.filter((one) => !kept.has(one)) };
}

/** The resource has kept its state. */
function changesOf(was: Entry, is: Entry, { byId }: Program): readonly Reason[] {
  const sources = changedSources(was, is);
  if (sources.length > 0) return sources;
  if (was.data && was.id !== undefined && is.id !== undefined && was.id !== is.id) return [renamed(was, is)];
  const facts = [was.facts ?? {}, is.facts ?? {}] as const;
  return fixedArgumentsOf(was.type).flatMap(({ names, allows, why, steps }) => {
    const changed = names.flatMap((name) => {
      const [before, now] = [was.facts?.[name], is.facts?.[name]];
      if (before === undefined || now === undefined || isDeepStrictEqual(before, now)) return [];
      return allows?.({ before, now, facts, exists: (id) => byId.has(id) }) ? [] : changeText(name, before, now);
    });
    if (changed.length === 0) return [];
    return {
      problem: `${changed.join(' ')} ${why}`,
      steps: typeof steps === 'function' ? steps(was.id ?? '', facts[1]) : steps,
    };
  });
}

/** Another resource gets a name that Vault has given to this one. */
function passedOn(was: Entry, is: Entry | undefined, { byAddress }: Program): readonly Reason[] {
  const rule = vaultResources.get(was.type)?.claims;
  const name = rule?.name(was);
  if (!rule || name === undefined || (is && rule.name(is) === name)) return [];
  const heir = [...byAddress.values()].find(
    (one) => one.id !== was.id && vaultResources.get(one.type)?.claims === rule && rule.name(one) === name,
  );
  if (!heir) return [];
  return [
    {
      problem: `${name} passes to ${heir.path}. Vault refuses that while the old one has the name.`,
      steps: rule.steps,
    },
  ];
}

/** Describes a changed argument or field, as a sentence. */
export function changeText(name: string, before: unknown, now: unknown): string {
  const shown = (value: unknown) => (value === null ? 'not set' : JSON.stringify(value));
  return `${name} was ${shown(before)}, and is ${shown(now)} now.`;
}

/** Terraform would delete the resource. */
function whyGone(was: Entry, { byId, added }: Program): readonly Reason[] {
  const same = byId.get(was.id);
  const race = 'An apply would delete the object after it has created it again.';
  if (same && same.part !== was.part) {
    const problem = `'${was.id}' moves to the stack ${same.part}. ${race}`;
    return [{ problem, steps: restackingSteps(was.data === true) }];
  }
  if (same && same.type !== was.type) {
    const problem = `'${was.id}' was a ${was.type}, and is a ${same.type} now. ${race}`;
    return [{ problem, steps: renamingSteps(was) }];
  }
  const peers = added.filter(({ part, type }) => part === was.part && type === was.type);
  const inPlace = peers.find(({ path }) => path === was.path);
  const unreached = same ?? (inPlace?.id === undefined ? inPlace : undefined);
  if (unreached) {
    return [{ problem: `Its address is ${unreached.address} now. ${race}`, steps: moveSteps(was.address) }];
  }
  if (!was.data) return [];
  // The name of a connection, a key or a generation is also its construct ID.
  const siblings = peers.filter(({ path }) => parentOf(path) === parentOf(was.path));
  const isAlike = ({ id = '', facts }: Entry) => !isMount(id) || facts?.['type'] === was.facts?.['type'];
  const successor = was.id && (inPlace ?? siblings.find(isAlike));
  if (successor && successor.id !== undefined) return [renamed(was, successor)];
  const removed = { problem: 'It is removed. An apply would delete it with its data.', steps: removalSteps(was) };
  if (was.id !== undefined || peers.length === 0) return [removed];
  return [
    { problem: 'It is moved or removed. An apply would delete it with its data.', steps: moveSteps(was.address) },
  ];
}

function renamed(was: Entry, is: Entry): Reason {
  return {
    problem: `'${was.id}' is replaced by '${is.id}'. An apply cannot rename it: the new one would have none of its data.`,
    steps: renamingSteps(was),
  };
}

function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf('/') + 1);
}

/** Whether one refusal follows from another: the object is in its mount, or is a part of its construct. */
function isInside(inner: Entry, outer: Entry): boolean {
  if (inner.part !== outer.part) return false;
  const inMount = (mount: Entry, { id }: Entry) =>
    mount.id !== undefined && isMount(mount.id) && id?.startsWith(`${mount.id.replace(/^sys\/(mounts\/)?/, '')}/`);
  if (inMount(outer, inner)) return true;
  // A root authority is the parent construct of its own mount.
  return inner.path.startsWith(`${outer.path}/`) && !isMount(inner.id ?? '');
}
