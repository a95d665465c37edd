import { tmpdir } from 'node:os';
import { App, TerraformStack } from 'cdktf';
import { Construct } from 'constructs';
import type { VaultContents } from '../../../checks/access/live/contents';
import { UserError } from '../../../constructs/user-error';
import type { Constant, Statement } from './code';

/** Text that CDKTF, Terraform or JavaScript would read as something else, also in a prop. */
const notText = /\$\$\{|%%\{|\{TfToken\[|\$\{\s*var\.|"__proto__"/;

/** A tenant while it is written: its statements, the objects that it adopts, and those that it leaves alone. */
export class Adoption {
  /** Groups of statements, in the order of the file. */
  readonly sections = {
    engines: [] as Statement[][],
    methods: [] as Statement[],
    principals: [] as Statement[][],
    roles: [] as Statement[][],
  };
  /** Nouns such as `policy`, by the paths of the objects. */
  readonly adopted = new Map<string, string>();
  /** Reasons, by the paths of the objects. */
  readonly leftAlone = new Map<string, string>();
  /** Secrets, keys and KV engines that grants can refer to, by `<mount>/data/<name>`, `<mount>/keys/<name>` and `<mount>`. */
  readonly grantable = new Map<string, Constant>();
  private readonly ids: Set<string>;
  private readonly scratch = new TerraformStack(new App({ outdir: tmpdir() }), 'scratch');
  private trials = 0;

  /** @param owners Names of the stacks that have objects already, by the paths of these. */
  constructor(
    readonly vault: VaultContents,
    readonly owners: ReadonlyMap<string, string>,
  ) {
    // The ID of a principal is its name.
    this.ids = new Set(vault.policies.map(({ name }) => name));
  }

  /** Returns a free construct ID. */
  idOf(words: string): string {
    const base = words.replace(/[^\w-]+/g, '-');
    let id = base;
    for (let number = 2; this.ids.has(id); number++) id = `${base}-${number}`;
    this.ids.add(id);
    return id;
  }

  /** Returns a scope for constructs that are never synthesized. They show what a prop can express. */
  scope(): Construct {
    return new Construct(this.scratch, String(++this.trials));
  }

  /**
   * Adopts an object, unless another stack has it or `write` throws a UserError. Its message is the reason then.
   *
   * @param data What Vault has about the object.
   */
  attempt<Result>(noun: string, path: string, data: unknown, write: () => Result): Result | undefined {
    try {
      const owner = this.owners.get(path);
      if (owner) throw new UserError(`The stack ${owner} has an object of this name.`);
      const [mark] = notText.exec(JSON.stringify([path, data])) ?? [];
      if (mark) throw new UserError(`It has the text ${mark}, which the program would not pass on unchanged.`);
      const result = write();
      this.adopted.set(path, noun);
      return result;
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      // The advice after the first sentence is for someone who writes a program.
      this.leftAlone.set(
        path,
        error.message
          .replace(/^scratch\/\S*: (?:\w+: )?/, 'Its construct refuses it: ')
          .split(/(?<=\.) (?=[A-Z])|\n/)[0]!,
      );
      return undefined;
    }
  }
}

/** Whether a setting is not set. Vault and its provider spell that in several ways. */
export function isEmpty(value: unknown): boolean {
  return !value || (typeof value === 'object' && Object.keys(value).length === 0);
}
