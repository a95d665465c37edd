import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { libraryRoot } from '../../../../config/library';
import { filesAt } from '../../../../toolkit/project/generated/stale-files';
import { runProgram } from '../../../cli/run-program';

/** A folder outside this repository, with files that a test changes. */
export class Folder {
  readonly root = realpathSync(mkdtempSync(join(tmpdir(), 'project-')));

  write(files: Readonly<Record<string, string>>): this {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(this.root, path)), { recursive: true });
      writeFileSync(join(this.root, path), text);
      delete require.cache[join(this.root, path)];
    }
    return this;
  }

  read(path: string): string {
    return readFileSync(join(this.root, path), 'utf8');
  }

  has(path: string): boolean {
    return existsSync(join(this.root, path));
  }

  replace(path: string, from: string, to: string): this {
    if (!this.read(path).includes(from)) throw new Error(`${path} has no '${from}'`);
    return this.write({ [path]: this.read(path).replace(from, () => to) });
  }

  remove(path: string): this {
    rmSync(join(this.root, path), { recursive: true });
    return this;
  }

  /** Texts of all files, by their paths. */
  files(): Readonly<Record<string, string>> {
    return Object.fromEntries(filesAt(this.root, '.').map((path) => [path.slice(2), this.read(path)]));
  }

  /** Commits everything, in a repository that it creates if needed. */
  commit(): this {
    const author = '-c user.name=test -c user.email=test@example.org';
    for (const args of ['-c init.defaultBranch=main init --quiet', 'add --all', `${author} commit --quiet -m test`]) {
      execFileSync('git', args.split(' '), { cwd: this.root });
    }
    return this;
  }

  /** Calls a function with a subfolder as the current folder. */
  async inside<Result>(folder: string, work: () => Result | Promise<Result>): Promise<Result> {
    const before = process.cwd();
    process.chdir(join(this.root, folder));
    try {
      return await work();
    } finally {
      process.chdir(before);
    }
  }

  /** Runs `strongroom` in the subfolder `src`. */
  run(...args: readonly string[]) {
    return this.inside('src', () => runProgram(args));
  }
}

export const config = 'strongroom.config.ts';

const configText = `
import { Construct } from 'constructs';
import { defineConfig, KvEngine, Principal, random } from 'strongroom';

class Shop extends Construct {
  constructor(scope) {
    super(scope, 'shop');
    const kv = new KvEngine(this, 'kv', { path: 'shop' });
    const key = kv.secret('key', { fields: { key: random(32) } });
    const till = new Principal(this, 'till');
    key.grantRead(till);
  }
}

const holder = (digit) => ({ fingerprint: digit.repeat(40) });
const qa = {
  name: 'qa',
  account: '444455556666',
  region: 'eu-central-1',
  stages: ['dev'],
  network: { cidr: '10.64.0.0/16', nat: 'single' },
  cluster: { nodeGroups: { general: { instanceTypes: ['t3.large'], min: 1, desired: 1, max: 2 } } },
  recovery: { threshold: 2, holders: { ann: holder('A'), ben: holder('B'), cat: holder('C') } },
  vault: { nodes: 3, instanceType: 't3.medium', memoryMiB: 512, cpuMillis: 100, dataGiB: 1, auditGiB: 1 },
  monitoring: false,
  gitops: false,
  backup: false,
  runtimeSecurity: false,
  tenants: ['shop'],
  tags: { 'cost-centre': '42' },
};

export default defineConfig({
  organization: {
    owner: 'acme',
    oidc: { discoveryUrl: 'https://login.acme.test' },
    github: { repositoryId: '812345678', planWorkflow: 'acme/vault/.github/workflows/plan.yml@refs/heads/main' },
  },
  environments: [qa],
  tenants: { shop: Shop },
});
`;

/** A project with one environment and one tenant. TypeScript checks only `src/`, which takes less than a second. */
export function smallProject(files: Readonly<Record<string, string>> = {}): Folder {
  const compilerOptions = { lib: ['ES5'], types: [], skipLibCheck: true };
  const project = new Folder().write({
    [config]: configText,
    'tsconfig.json': JSON.stringify({ compilerOptions, include: ['src'] }),
    'src/port.ts': 'export const port: number = 8200;\n',
    '.gitignore': 'node_modules\n',
    ...files,
  });
  symlinkSync(join(libraryRoot, 'node_modules'), join(project.root, 'node_modules'));
  return project;
}
