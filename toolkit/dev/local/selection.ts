import {
  type Localize,
  type Localized,
  type StandIns,
  unchanged,
} from '../../../constructs/vault/internal/kinds/local';
import { engineKind, vaultResources } from '../../../constructs/vault/internal/kinds/lookup';
import { References } from '../../../synth/references';
import type { SynthesizedElement, SynthesizedStack } from '../../../synth/synthesized-stack';
import { withLocalExpressions } from './expressions';
import { builtInMounts, isLocalMount, isPlainPath, type Mount, mountOf, mountsOf } from './mounts';

export const outsideVault = 'is outside Vault';
const unknown = 'is not known to be local';

/** Arguments that any resource can have, each with the reason why such a resource is left out. */
const refusedArguments = {
  provisioner: 'has a provisioner, which can run any command',
  connection: 'has a connection for provisioners',
  namespace: 'is in a namespace of Vault Enterprise',
  count: 'has instances that only Terraform can compute',
  for_each: 'has instances that only Terraform can compute',
  dynamic: 'has blocks that only Terraform can compute',
};

function lookUp(folder: string, argument: string): Localize {
  return (config, { has, text }) =>
    has(`${folder}/${text(argument)}`) ? { config } : { reason: 'reads what only the real Vault has' };
}

/** The data sources that constructs use, and one that sends no request. */
const dataSources: Readonly<Record<string, Localize>> = {
  vault_auth_backend: lookUp('sys/auth', 'path'),
  vault_identity_group: lookUp('identity/group/name', 'group_name'),
  vault_policy_document: unchanged,
};

/** Decides what a throw-away Vault gets. It begins with nothing, and adds what is local and has all that it needs. */
export class Selection {
  /** Mounts that the real Vault has, and that no stack creates. Empty ones take their place. */
  readonly expectedMounts: readonly Mount[];
  private readonly mounts: readonly Mount[];
  private readonly decisions = new Map<SynthesizedElement, Localized>();
  private readonly identities: Set<string>;

  constructor(
    stacks: readonly SynthesizedStack[],
    private readonly standIns: StandIns,
  ) {
    const { created, expected } = mountsOf(stacks);
    this.expectedMounts = expected;
    this.mounts = [...created, ...expected, ...builtInMounts].sort((a, b) => b.path.length - a.path.length);
    this.identities = new Set(expected.map(({ path }) => `sys/${path}`));
    let hasGrown = true;
    while (hasGrown) hasGrown = stacks.map((stack) => this.addFrom(stack)).includes(true);
  }

  /** The arguments lack `depends_on` and `lifecycle`. */
  decisionOn(element: SynthesizedElement): Localized {
    return this.decisions.get(element) ?? { reason: element.type.startsWith('vault_') ? unknown : outsideVault };
  }

  isApplied(element: SynthesizedElement): boolean {
    return 'config' in this.decisionOn(element);
  }

  /** @returns whether it added anything */
  private addFrom(stack: SynthesizedStack): boolean {
    const elements = [...stack.allResources(), ...stack.allData()];
    const open = elements.filter((element) => !this.isApplied(element));
    // Also those that are applied: they can refer to what was added since.
    for (const element of elements) {
      const isData = element.address.startsWith('data.');
      const localize = isData ? dataSources[element.type] : vaultResources.get(element.type)?.local;
      if (!localize) continue;
      const id = isData ? '' : (stack.identityOf(element)?.id ?? '');
      this.decisions.set(element, this.decide(stack, element, id, localize));
      if (this.isApplied(element)) this.identities.add(id);
    }
    return open.some((element) => this.isApplied(element));
  }

  private decide(stack: SynthesizedStack, element: SynthesizedElement, id: string, localize: Localize): Localized {
    const { depends_on: _order, lifecycle: _rules, provider = 'vault', ...given } = element.written ?? element.config;
    if (provider !== 'vault') return { reason: 'uses another provider' };
    const text = (argument: string): string => new References(stack).inText(String(element.config[argument] ?? ''));
    const reason =
      Object.entries(refusedArguments).find(([name]) => name in given)?.[1] ?? this.mountProblem(stack, element, text);
    if (reason) return { reason };
    const localized = localize(given, {
      ...this.standIns,
      id,
      text,
      has: (other) => this.identities.has(other),
      isLocalPath: (path) => this.isLocalPath(path),
    });
    if ('reason' in localized) return localized;
    return withLocalExpressions(stack, localized.config, (other) => this.isApplied(other));
  }

  private mountProblem(
    stack: SynthesizedStack,
    element: SynthesizedElement,
    text: (argument: string) => string,
  ): string | undefined {
    if (element.address.startsWith('data.')) return undefined;
    const own = mountOf(stack, element);
    if (own?.resource) return isLocalMount(own) && isPlainPath(own.path) ? undefined : unknown;
    const { place, argument } = vaultResources.get(element.type)!;
    const path = own?.path ?? (place === 'in engine' ? text(argument) : '');
    if (!path) return undefined;
    const mount = this.mountAt(path);
    if (!mount) return 'is in a mount that no stack creates';
    return mount.resource && !this.isApplied(mount.resource) ? 'is in a mount that is left out' : undefined;
  }

  private mountAt(path: string): Mount | undefined {
    return this.mounts.find((mount) => `${path}/`.startsWith(`${mount.path}/`));
  }

  private isLocalPath(path: string): boolean {
    const mount = this.mountAt(path);
    if (!mount || !isPlainPath(path) || path.startsWith('auth/')) return false;
    const has = (inner: string): boolean => this.identities.has(`${mount.path}/${inner}`);
    return engineKind(mount.type).isLocalPath?.(path.slice(mount.path.length + 1), has) ?? false;
  }
}
