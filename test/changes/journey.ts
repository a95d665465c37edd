import { isDeepStrictEqual } from 'node:util';
import { Construct } from 'constructs';
import type { Say } from '../e2e/results';
import { Clients } from './clients';
import { comparable, contentsOf, differences } from './contents';
import { isValid } from './generator';
import type { Deployment } from './lab/deployment';
import type { Lab } from './lab/lab';
import type { Outcome } from './lab/terraform';
import type { Persona } from './lab/vault-server';
import { absent, declare, type Lane, mustBeRefused, type Variant } from './lanes';
import { coveredAfter, type Program, programOf, type Refused, refusalsOf } from './program';
import { follow, leadsThere, needsBreakGlass } from './steps';
import { sharedIn } from './table/shared';

/** What became of the edits of a lane. It leaves the program at its first fault. */
interface Report {
  readonly converged: string[];
  readonly refused: string[];
  readonly faults: string[];
}

type Variants = ReadonlyMap<Lane, Variant>;

/** Takes one Vault through the edits of many lanes. Each round makes one edit of each, and compares the result with a new Vault. */
export class Journey {
  readonly reports: ReadonlyMap<Lane, Report>;
  /** Faults of the shared engines and auth methods. */
  readonly faults: string[] = [];
  isComplete = false;
  private variants: Variants;
  private program = programOf(() => {});
  private round = 0;

  constructor(
    private readonly lab: Lab,
    private readonly lanes: readonly Lane[],
  ) {
    this.reports = new Map(lanes.map((lane) => [lane, { converged: [], refused: [], faults: [] }]));
    this.variants = new Map(lanes.map((lane) => [lane, absent]));
  }

  async run(say: Say): Promise<void> {
    const rounds = Math.max(...this.lanes.map(({ edits }) => edits.length));
    await this.lab.withVault('changed', async (deployment) => {
      const clients = new Clients(deployment);
      for (this.round = 0; this.round < rounds; this.round++) {
        say(`round ${this.round + 1} of ${rounds}`);
        await this.change(deployment);
        await this.check(deployment, clients);
      }
    });
    this.isComplete = true;
  }

  /** Applies the edits that are not refused. Then follows the steps of the others. */
  private async change(deployment: Deployment): Promise<void> {
    const before = this.variants;
    const edited = new Map([...before].map(([lane, variant]) => [lane, this.edited(lane, variant)]));
    const refusals = new Map<Lane, Refused[]>();
    for (const refusal of refusalsOf(this.program, this.programFor(edited))) {
      const lane = this.laneOf(refusal.at);
      if (lane) refusals.set(lane, [...(refusals.get(lane) ?? []), refusal]);
      else this.faults.push(`${refusal.at} is refused: ${refusal.problem}`);
    }
    for (const [lane, variant] of edited) {
      if (!isDeepStrictEqual(variant, before.get(lane))) this.count(lane, refusals.get(lane)?.[0]);
    }
    const followed = [...refusals].filter(([, all]) => all.every(leadsThere));
    const editedBut = (isLeft: (lane: Lane) => boolean) =>
      new Map([...edited].map(([lane, variant]) => [lane, isLeft(lane) ? before.get(lane)! : variant]));
    const followedBy = (persona: Persona) =>
      followed.filter(([, all]) => all.some(needsBreakGlass) === (persona === 'break-glass'));

    const done = new Set<Lane>();
    for (const persona of ['ci-apply', 'break-glass'] as const) {
      const now = followedBy(persona);
      if (persona === 'break-glass' && now.length === 0) return;
      const followAll = async (when: 'before' | 'after') => {
        for (const [lane, all] of now) {
          done.add(lane);
          for (const one of all)
            await follow(one, deployment.vault, when).catch((error: Error) => this.blame(lane.id, error.message));
        }
      };
      await followAll('before');
      await this.apply(
        deployment,
        editedBut((lane) => refusals.has(lane) && !done.has(lane)),
        persona,
      );
      await followAll('after');
    }
  }

  /** Applies until no lane fails. */
  private async apply(deployment: Deployment, variants: Variants, as: Persona): Promise<void> {
    const applied = this.program;
    for (;;) {
      const before = this.program;
      this.variants = new Map([...variants].filter(([lane]) => this.isSound(lane)));
      this.program = this.programFor(this.variants);
      deployment.forget(({ name, instances }) => !this.isSound(this.laneOf(`${name} ${instances[0]?.attributes.id}`)));
      const { errors, changes } = await deployment.apply(this.program, as, coveredAfter(applied, this.program));
      for (const { address, action } of changes) {
        // Clients would be without it for a moment.
        if (action === 'replace' && /^vault_(policy|\w+_auth_backend_role)\./.test(address))
          this.blame(address, `${address} is replaced`);
      }
      if (errors.length === 0) return;
      const lanes = errors.map((error) => this.blameError(error, before));
      if (!lanes.some((lane) => lane && this.variants.has(lane)))
        throw new Error(this.faults.concat(errors.map(({ message }) => message)).join('\n'));
    }
  }

  private async check(deployment: Deployment, clients: Clients): Promise<void> {
    const contents = await contentsOf(deployment);
    for (const fault of await clients.use(contents)) this.blame(fault, fault);
    await deployment.vault.cover(this.program.mounts);
    // The first round has a new Vault itself.
    const [{ errors, changes }, fresh] = await Promise.all([deployment.plan(), this.round > 0 && this.oracle()]);
    if (fresh)
      for (const one of differences(comparable(contents, deployment), fresh)) this.blame(one.split(' ')[0]!, one);
    for (const error of errors) this.blameError(error, this.program);
    for (const { address, action } of changes)
      this.blame(`${this.program.stack.at(address)?.path} ${address}`, `a second plan would ${action} ${address}`);
  }

  /** Returns the contents of a new Vault that gets the program directly. */
  private oracle() {
    return this.lab.withVault('new', async (deployment) => {
      const { errors } = await deployment.apply(this.program);
      for (const error of errors)
        this.blameError({ ...error, message: `in a new Vault: ${error.message}` }, this.program);
      return comparable(await contentsOf(deployment), deployment);
    });
  }

  /** After a refused edit, a random one can give a program that is not valid. */
  private edited(lane: Lane, variant: Variant): Variant {
    const edited = lane.edits[this.round]?.apply(variant) ?? variant;
    return lane.isRow || isValid(lane.subject, edited, this.lab.at) ? edited : variant;
  }

  private programFor(variants: Variants): Program {
    return programOf((stack) => {
      // The shared constructs move in every round, and with them all that they hold.
      const shared = sharedIn(new Construct(stack, `shared-${this.round}`), this.lab.at);
      for (const one of Object.values(shared)) one();
      for (const [lane, variant] of variants) declare(stack, lane, variant, shared, this.lab.at);
    });
  }

  private count(lane: Lane, refusal: Refused | undefined): void {
    const edit = lane.edits[this.round]!;
    this.reports.get(lane)![refusal ? 'refused' : 'converged'].push(edit.title);
    if (!lane.isRow || mustBeRefused(lane.subject, edit) === (refusal !== undefined)) return;
    this.blame(lane.id, refusal ? `is refused: ${refusal.problem}` : 'is not refused');
  }

  private blameError({ address, message }: Outcome['errors'][number], before: Program): Lane | undefined {
    const path = (this.program.stack.at(address) ?? before.stack.at(address))?.path ?? '';
    return this.blame(`${path} ${address} ${message}`, `${address}: ${message}`);
  }

  /** Records a fault for the lane that `text` names. */
  private blame(text: string, fault: string): Lane | undefined {
    const lane = this.laneOf(text);
    if (!lane) this.faults.push(`round ${this.round + 1}: ${fault}`);
    else if (this.variants.has(lane))
      this.reports.get(lane)!.faults.push(`${lane.edits[this.round]?.title ?? 'unchanged'}: ${fault}`);
    return lane;
  }

  private laneOf(text: string): Lane | undefined {
    const id = /r\d+x/.exec(text)?.[0];
    return this.lanes.find((lane) => (id ? lane.id === id : lane.subject.single?.test(text)));
  }

  private isSound(lane: Lane | undefined): boolean {
    return !lane || this.reports.get(lane)!.faults.length === 0;
  }
}
