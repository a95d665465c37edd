import type { Environment } from '../../config/environment';
import type { SynthesizedStack } from '../../synth/synthesized-stack';
import type { VaultClient } from '../../toolkit/clients/vault';
import type { AuditDevice } from '../servers/vault-config';
import { Skip } from './results';
import { type Asked, VaultSession } from './vault-session';

/** A Vault of the environment `local`, and what a run has found out about it. */
export abstract class VaultRun {
  abstract readonly environment: Environment;
  abstract readonly stacks: readonly SynthesizedStack[];
  /** Everything that no file may contain: tokens, recovery shares, passwords, values in Vault. */
  readonly secrets: string[] = [];
  /** Counts for the summary. */
  readonly figures = new Map<string, number>();
  /** Requests to Vault since its audit devices are on. */
  readonly asked: Asked[] = [];
  /** Root token that the holders of recovery shares have generated for this run. */
  rootToken?: string;

  /** Returns a client of a node that answers. */
  abstract connect(token: string): Promise<VaultClient>;

  /** Those of the stack `vault`, with paths as its nodes have them. */
  abstract get auditDevices(): readonly AuditDevice[];

  /** Returns what a device has written on the leader. */
  abstract auditLog(device: AuditDevice): Promise<string>;

  /** @throws Skip if nobody has a root token. */
  get root(): VaultSession {
    if (!this.rootToken) throw new Skip('no root token was generated');
    return new VaultSession((token) => this.connect(token), this.rootToken, this.asked);
  }

  /** Vault for the holder of a token that the run made. The token is a secret from now on. */
  session(token: string): VaultSession {
    this.secrets.push(token);
    return this.root.as(token);
  }

  /** @param part Name without the environment. */
  stack(part: string): SynthesizedStack {
    return this.stacks.find((stack) => stack.part === part)!;
  }

  count(what: string, number = 1): void {
    this.figures.set(what, (this.figures.get(what) ?? 0) + number);
  }
}
