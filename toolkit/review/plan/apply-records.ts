import {
  GetObjectCommand,
  HeadObjectCommand,
  PutObjectCommand,
  paginateListObjectsV2,
  type S3Client,
} from '@aws-sdk/client-s3';
import pLimit from 'p-limit';
import type { Environment } from '../../../config/environment';
import { stateBucket, stateFolder, stateKey } from '../../../stacks/names';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { awsRefusal } from '../../clients/aws';
import { bucketClient } from '../../clients/bucket';
import type { Context, Target } from '../../context';
import { type State, stateEncryption, storedState } from '../../terraform/state-store';
import { lookedUp } from './looked-up';
import { digestOf, filesDigest, hasOtherInputs } from './stack-digest';

/** What a plan of a stack is made from, apart from the real objects. */
export interface Inputs {
  /** Digest of its JSON and its files. */
  readonly files: string;
  /** Digest of what it uses of earlier stacks: outputs, and objects that it finds by name. */
  readonly reads: string;
  /** Version of its state in the bucket. Absent if there is no state, or if it is locked. */
  readonly state: string | undefined;
}

/** How a stack compares with its last complete apply. `new` has no resources yet, and `unknown` has no valid record. */
export type ApplyStatus = 'applied' | 'changed' | 'new' | 'unknown';

/**
 * Records of complete applies, in the state bucket of one environment. A record is valid for one version of a state. So everything else
 * that writes the state invalidates it: Terraform alone, an older Strongroom, a destroy, a restore.
 */
export class ApplyRecords {
  private readonly environment: Environment;
  private readonly s3: S3Client;
  private readonly limit = pLimit(16);
  private readonly states = new Map<string, Promise<State | undefined>>();

  /** @param stacks With all stacks of the environment. Their files must be written. */
  constructor(
    private readonly context: Context & Target,
    private readonly stacks: readonly SynthesizedStack[],
  ) {
    this.s3 = bucketClient(context);
    this.environment = context.environment;
  }

  /** Call it before the plan, and after the applies of earlier stacks. @returns nothing if the inputs are unknown */
  async inputsOf(stack: SynthesizedStack): Promise<Inputs | undefined> {
    try {
      return {
        files: filesDigest(stack, this.context.project.root),
        reads: await this.readsOf(stack),
        state: await this.versionOf(stack),
      };
    } catch {
      // The stack is planned, and Terraform reports why it cannot read a state.
      return undefined;
    }
  }

  /** Names of the stacks whose inputs are those of their last complete apply. */
  async upToDate(stacks: readonly SynthesizedStack[]): Promise<readonly string[]> {
    const comparable = stacks.filter((stack) => !hasOtherInputs(stack));
    const statuses = await Promise.all(comparable.map((stack) => this.limit(() => this.compareWithRecord(stack))));
    return comparable.filter((_, index) => statuses[index] === 'applied').map(({ name }) => name);
  }

  /** Compares the program of a stack with its last apply. Variables, and files outside its folder, are not compared. */
  statusOf(stack: SynthesizedStack): Promise<ApplyStatus> {
    return this.limit(async () => {
      const status = await this.compareWithRecord(stack);
      return status === 'unknown' && (await this.isEmpty(stack.name)) ? 'new' : status;
    });
  }

  /** Names of the stacks that have resources, and are no longer in the program. @throws UserError if the bucket cannot be listed. */
  async removedStacks(): Promise<readonly string[]> {
    const request = {
      Bucket: stateBucket(this.environment),
      Prefix: `${stateFolder(this.environment)}/${this.environment.name}-`,
    };
    const declared = new Set(this.stacks.map(({ name }) => name));
    const removed: string[] = [];
    try {
      for await (const { Contents = [] } of paginateListObjectsV2({ client: this.s3 }, request)) {
        for (const { Key = '' } of Contents) {
          const name = Key.split('/').at(-2) ?? '';
          if (Key === stateKey(this.environment, name) && !declared.has(name) && !(await this.isEmpty(name)))
            removed.push(name);
        }
      }
    } catch (error) {
      throw awsRefusal(`Cannot list the bucket ${request.Bucket}`, error as Error);
    }
    return removed;
  }

  /**
   * Runs an apply, and records it if it succeeds.
   *
   * @param inputs Those of its plan.
   * @throws UserError before the apply, if the last record cannot be withdrawn.
   */
  async applying<T>(stack: SynthesizedStack, inputs: Inputs | undefined, apply: () => Promise<T>): Promise<T> {
    // An apply that fails can change objects, and leave the state as it was.
    await this.write(stack, {}).catch(async (error) => {
      if (await this.read(stack)) throw error;
    });
    const result = await apply();
    await this.record(stack, inputs && { ...inputs, state: await this.versionOf(stack).catch(() => undefined) });
    return result;
  }

  /** Records that a plan with these inputs has no changes. */
  async record(stack: SynthesizedStack, inputs: Inputs | undefined): Promise<void> {
    if (!inputs?.state) return;
    await this.write(stack, inputs).catch(({ message }: Error) =>
      this.context.io.info(`${message} Until then, plan --affected cannot leave out ${stack.name}.`),
    );
  }

  private async compareWithRecord(stack: SynthesizedStack): Promise<Exclude<ApplyStatus, 'new'>> {
    const record = await this.read(stack);
    const now = record && (await this.inputsOf(stack));
    if (!now?.state || now.state !== record?.state) return 'unknown';
    return now.files === record.files && now.reads === record.reads ? 'applied' : 'changed';
  }

  /** A state that cannot be read counts as not empty. */
  private isEmpty(name: string): Promise<boolean> {
    return this.stateOf(name)
      .then((state) => !state?.resources.some(({ mode }) => mode === 'managed'))
      .catch(() => false);
  }

  private async readsOf(stack: SynthesizedStack): Promise<string> {
    const json = JSON.stringify(stack.json);
    const earlier = new Set(stack.dependencies);
    // The loop also visits what it adds.
    for (const name of earlier)
      for (const next of this.stacks.find((one) => one.name === name)?.dependencies ?? []) earlier.add(next);
    const states = await Promise.all([...earlier].map((name) => this.stateOf(name)));
    const used = states.flatMap((state) => [
      ...Object.entries(state?.outputs ?? {}).flatMap(([name, { value }]) =>
        json.includes(name) ? JSON.stringify([name, value]) : [],
      ),
      ...(state?.resources ?? [])
        .filter(({ mode }) => mode === 'managed')
        .flatMap(({ type, instances }) =>
          instances.flatMap(({ attributes }) => lookedUp(json, type, attributes) ?? []),
        ),
    ]);
    return digestOf(used.sort().join('\n'));
  }

  private stateOf(name: string): Promise<State | undefined> {
    const reading = this.states.get(name) ?? storedState(this.context, name).then(({ state }) => state);
    this.states.set(name, reading);
    return reading;
  }

  private async versionOf({ name }: SynthesizedStack): Promise<string | undefined> {
    const key = stateKey(this.environment, name);
    const head = (Key: string) =>
      this.s3.send(new HeadObjectCommand({ Bucket: stateBucket(this.environment), Key })).catch((error: Error) => {
        if (error.name !== 'NotFound') throw error;
      });
    // A lock means that Terraform runs, or was killed before it wrote the state.
    const [state, lock] = await Promise.all([head(key), head(`${key}.tflock`)]);
    return state?.ETag && !lock ? `${state.VersionId} ${state.ETag}` : undefined;
  }

  private async read(stack: SynthesizedStack): Promise<Inputs | undefined> {
    try {
      const { Body } = await this.s3.send(new GetObjectCommand(this.placeOf(stack)));
      const record = JSON.parse(await Body!.transformToString());
      return record.state ? record : undefined;
    } catch {
      return undefined;
    }
  }

  private async write(stack: SynthesizedStack, record: Partial<Inputs>): Promise<void> {
    const place = this.placeOf(stack);
    const put = new PutObjectCommand({ ...place, Body: JSON.stringify(record), ...stateEncryption(this.environment) });
    await this.s3.send(put).catch((error: Error) => {
      throw awsRefusal(`Cannot write s3://${place.Bucket}/${place.Key}`, error);
    });
  }

  private placeOf({ name }: SynthesizedStack) {
    const folder = this.environment.existing.stateBucket ? `${stateFolder(this.environment)}/` : '';
    return { Bucket: stateBucket(this.environment), Key: `${folder}_applied/${name}.json` };
  }
}
