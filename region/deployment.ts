import { execFile } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { generateKey } from 'openpgp';
import type { Environment } from '../config/environment';
import { libraryRoot } from '../config/library';
import { UserError } from '../constructs/user-error';
import { clusterName, nameOf } from '../stacks/names';
import type { SynthesizedStack } from '../synth/synthesized-stack';
import { Child } from '../toolkit/clients/process';
import { VaultClient } from '../toolkit/clients/vault';
import { findWaiting } from '../toolkit/deploy/seed/seed';
import { seedablesOf } from '../toolkit/deploy/seed/seedables';
import type { Status } from '../toolkit/io';
import { askedFields, type Outcome } from '../toolkit/operate/secrets/secrets';
import { poll } from '../toolkit/poll';
import type { TenantDatabases } from './databases/tenant-databases';
import { Iam, sessionVariables } from './iam';
import { regionFolder } from './namespaces';
import { findPrograms } from './programs';
import { Region } from './region';
import { rolesOfOthers } from './roles-of-others';
import { logInPerson } from './vault-logins';
import { findReader, readerPod } from './workload';

const strongroom = resolve(libraryRoot, 'cli/bin.js');

/** Part of a deployment. */
interface DeploymentStep {
  readonly title: string;
  /** @returns a result for people. @throws UserError if it fails. */
  readonly work: (say: Status) => Promise<string | undefined>;
}

/** The first deployment of an environment into a region on this machine, by the commands that a team uses on AWS. */
export class Deployment {
  /** Keys of the holders of recovery shares: `<holder>.asc` and `<holder>.private.asc`. */
  readonly holderKeys = join(regionFolder, 'holders');
  /** Variables of all commands in the region. Files are kept there, apart from those of real environments. */
  readonly variables: NodeJS.ProcessEnv = {
    ...process.env,
    KUBECONFIG: join(regionFolder, 'kubeconfig'),
    CDKTF_OUTDIR: join(regionFolder, 'cdktf.out'),
    STRONGROOM_LOGS: join(regionFolder, 'logs/stacks'),
  };
  /** Exists from the first step on. */
  region!: Region;
  databases?: TenantDatabases;
  /** Commands that go on during later steps. */
  private readonly unfinished: Promise<undefined>[] = [];
  private forward?: Child;

  constructor(
    private readonly environment: Environment,
    private readonly stacks: readonly SynthesizedStack[],
  ) {}

  /** In this order. Each one needs those before it. */
  get steps(): readonly DeploymentStep[] {
    return [
      { title: 'create the region', work: (say) => this.createRegion(say) },
      { title: 'bootstrap: state bucket and roles of CI', work: (say) => this.bootstrap(say) },
      { title: 'apply the stacks of AWS and of the cluster', work: (say) => this.applyOutsideVault(say) },
      { title: 'initialize Vault', work: (say) => this.initialize(say) },
      { title: 'apply the stacks of the tenants, with their databases', work: (say) => this.applyTenants(say) },
      { title: 'write the first values of all secrets', work: () => this.seed() },
      { title: 'read a secret in a pod', work: () => this.readInPod() },
    ];
  }

  /** Vault, behind the forwarded port. @param token @default - none */
  vault(token?: string): VaultClient {
    const { VAULT_ADDR = '', VAULT_CACERT = '' } = this.variables;
    return new VaultClient(VAULT_ADDR, readFileSync(VAULT_CACERT, 'utf8'), token);
  }

  /**
   * Runs a command in the region.
   *
   * @param env More variables. @default - none
   * @throws UserError with the last lines of the output if the command fails.
   */
  async execute(
    command: readonly [string, ...string[]],
    say: Status = () => {},
    env: NodeJS.ProcessEnv = {},
  ): Promise<undefined> {
    const lines: string[] = [];
    const onLine = (line: string) => {
      lines.push(line);
      say(line);
    };
    const logFile = join(regionFolder, 'logs/commands.log');
    const child = new Child({ name: command[0], command, env: { ...this.variables, ...env }, logFile, onLine });
    if ((await child.exitCode) === 0) return undefined;
    throw new UserError(lines.slice(-15).join('\n'));
  }

  /** Runs a command of strongroom in the region. */
  async strongroom(say: Status, ...args: readonly string[]): Promise<undefined> {
    return this.execute([process.execPath, strongroom, ...args], say);
  }

  private async createRegion(say: Status): Promise<undefined> {
    const { environment } = this;
    const programs = await findPrograms(say);
    // A program on PATH has no folder in its command.
    const folders = [programs.vault[0], programs.kubectl[0]].filter(isAbsolute).map(dirname);
    process.env['PATH'] = this.variables['PATH'] = [...folders, process.env['PATH']].join(':');
    this.region = new Region(environment, programs);
    await this.region.start();
    return undefined;
  }

  /** Starts a command of strongroom, and resolves at the first line of its output that `isEnough`. */
  private startUntil(isEnough: (line: string) => boolean, say: Status, name: string): Promise<undefined> {
    return new Promise((resolve, reject) => {
      const onLine = (line: string) => (isEnough(line) ? resolve(undefined) : say(line));
      this.unfinished.push(this.strongroom(onLine, name, this.environment.name, '--yes'));
      this.unfinished.at(-1)!.then(resolve, reject);
    });
  }

  /** Does not wait for the last two resources of each bucket: its lifecycle rules, which take a minute, and then its policy. */
  private bootstrap(say: Status): Promise<undefined> {
    const stack = this.stacks.find(({ part }) => part === 'bootstrap')!;
    const enough = stack.allResources().length - 2 * stack.resources('aws_s3_bucket_lifecycle_configuration').length;
    return this.startUntil((line) => line.startsWith(`${enough} of `), say, 'bootstrap');
  }

  /** Later commands run with the role that administers the cluster. */
  async assumeBreakGlass(): Promise<void> {
    const { logins, region } = this.environment;
    const session = await new Iam(region).assumeRole(logins.roleArns['break-glass'][0]!);
    Object.assign(this.variables, sessionVariables(session));
  }

  /** Does not wait for the stacks that Vault does not need. The tenants do. */
  private async applyOutsideVault(say: Status): Promise<undefined> {
    await this.assumeBreakGlass();
    const applied = this.startUntil((line) => /✔.*-vault-server/.test(line), say, 'apply');
    return (await Promise.all([applied, this.prepareTenants()]))[0];
  }

  private async forwardPort(): Promise<void> {
    const command = ['kubectl', 'port-forward', '--namespace=vault', 'pod/vault-0', '8200'] as const;
    const logFile = join(regionFolder, 'logs/port-forward.log');
    for (;;) {
      this.forward = new Child({ name: 'port-forward', command, env: this.variables, logFile });
      await this.forward.exitCode;
      await sleep(100);
    }
  }

  /** Forwards the port again, because a port-forward does not notice that the node of its pod is lost. Waits up to a minute for an answer. */
  async reconnect(): Promise<void> {
    await this.forward?.kill();
    await poll(() => this.vault().health(), 60);
  }

  private async initialize(say: Status): Promise<undefined> {
    await this.reachVault();
    await createHolders(Object.keys(this.environment.recovery!.holders), this.holderKeys);
    const files = ['--keys', this.holderKeys, '--record', join(regionFolder, 'ceremony.json')];
    const command = [process.execPath, strongroom, 'init', this.environment.name, '--yes', ...files] as const;
    // It would replace the files of stacks that are still being applied.
    await this.execute(command, say, { CDKTF_OUTDIR: join(regionFolder, 'init.out') });
    this.variables['VAULT_TOKEN'] = await this.logInAs('ci-apply');
    return undefined;
  }

  /** Forwards port 8200 to a pod of Vault, for as long as the region exists. */
  async reachVault(): Promise<void> {
    const { region } = this.environment;
    const ca = join(regionFolder, 'vault-ca.crt');
    const cluster = ['--region', region, '--name', clusterName(this.environment)];
    await this.execute(['aws', 'eks', 'update-kubeconfig', ...cluster]);
    const certificate = 'kubectl get configmap vault-ca --namespace vault --output jsonpath="{.data.ca\\.crt}"';
    // Otherwise, the job runs every ten minutes.
    await this.execute(['kubectl', 'create', 'job', 'vault-ca-now', '-nvault', '--from=cronjob/vault-ca-publisher']);
    const wait = `until ${certificate} | grep . > ${ca}; do sleep 1; done`;
    await this.execute(['timeout', '300', 'sh', '-c', wait]).catch(() => {
      throw new UserError("The job vault-ca-now has not published Vault's authority. See: kubectl get pods -n vault");
    });
    if (this.forward) await this.forward.kill();
    // It fails only when the region is being stopped.
    else this.forwardPort().catch(() => {});
    Object.assign(this.variables, {
      VAULT_ADDR: 'https://127.0.0.1:8200',
      TF_VAR_vault_address: 'https://127.0.0.1:8200',
      VAULT_CACERT: ca,
    });
    await poll(() => this.vault().health(), 60);
  }

  /** Logs in to Vault with the IAM role of the shell. @returns the token */
  async logInAs(role: 'ci-apply' | 'break-glass'): Promise<string> {
    const { region } = this.environment;
    const login = [`role=${role}`, `region=${region}`, `header_value=${nameOf(this.environment)}`];
    const command = ['login', '-method=aws', '-token-only', ...login];
    const { stdout } = await promisify(execFile)('vault', command, { env: this.variables });
    return stdout.trim();
  }

  /** Logs in to Vault by single sign-on. @returns the token */
  logInOperator(): Promise<string> {
    const person = 'operator';
    const groups = [this.environment.logins.oidc?.groups[person] ?? []].flat();
    const roles = this.stacks.flatMap((stack) => stack.resources('vault_jwt_auth_backend_role'));
    const role = roles.find(({ config }) => config['role_name'] === 'people')!.config;
    return logInPerson(this.vault(), this.region.identityProvider, { mount: 'oidc', role, person, groups });
  }

  /** Creates what the stacks of the tenants expect: databases, and the IAM roles that no stack creates. */
  private async prepareTenants(): Promise<void> {
    const iam = new Iam(this.environment.region);
    for (const role of rolesOfOthers(this.stacks)) await iam.createRole(role);
    this.databases = await this.region.createDatabases(this.stacks);
  }

  /** CI configures single sign-on first. Terraform gets the first passwords of Vault's accounts in the databases. */
  private async applyTenants(say: Status): Promise<undefined> {
    const { id, secret } = this.region.identityProvider.client;
    const client: Readonly<Record<string, string>> = { oidc_client_id: id, oidc_client_secret: secret };
    const tenants = this.stacks.flatMap(({ part }) => (part.startsWith('tenant-') ? part : []));
    const command = [process.execPath, strongroom, 'apply', this.environment.name, ...tenants, '--yes'] as const;
    await Promise.all([...this.unfinished, this.answerSeed((field) => client[field])]);
    return tenants.length > 0 ? this.execute(command, say, this.databases!.variables) : undefined;
  }

  /** An operator logs in by single sign-on, and writes the first values of all secrets. A pod starts meanwhile, and waits for one. */
  private async seed(): Promise<string> {
    const reader = findReader(this.stacks);
    const ca = readFileSync(this.variables['VAULT_CACERT']!, 'utf8');
    if (reader) await this.region.kubectl(['apply', '-f', '-'], readerPod(reader, ca));
    this.variables['VAULT_TOKEN'] = await this.logInOperator();
    // Vault's own client in Azure has no values, because the region has no Azure.
    return `${await this.answerSeed((_, path) => (path.endsWith('/azure/config') ? undefined : randomUUID()))} secrets`;
  }

  /** Answers what `strongroom seed` would ask a person. @param answer Value of a field. Without it, the secret is skipped. */
  private async answerSeed(answer: (field: string, path: string) => string | undefined): Promise<number> {
    const { waiting } = await findWaiting(this.vault(this.variables['VAULT_TOKEN']), seedablesOf(this.stacks));
    const answers = waiting.flatMap(({ path, fields }) => {
      const values = askedFields(fields).map((field) => [field, answer(field, path)]);
      return values.length > 0 && values.every(([, value]) => value) ? [[path, Object.fromEntries(values)]] : [];
    });
    const command = [strongroom, 'seed', this.environment.name, '--json', '--from-stdin'];
    const running = promisify(execFile)(process.execPath, command, { env: this.variables });
    running.child.stdin?.end(JSON.stringify(Object.fromEntries(answers)));
    // The command fails as long as the token may not write all secrets.
    const outcomes: readonly Outcome[] = JSON.parse((await running.catch((error: { stdout: string }) => error)).stdout);
    const failed = outcomes.find(({ state }) => state === 'failed');
    if (failed) throw new UserError(`${failed.path}: ${failed.reason}`);
    return outcomes.filter(({ state }) => state === 'seeded').length;
  }

  private async readInPod(): Promise<string> {
    const reader = findReader(this.stacks);
    if (!reader) return 'skipped, because no tenant has a workload that reads a secret';
    const finished = ['--for=jsonpath={.status.phase}=Succeeded', '--timeout=60s'];
    await this.execute(['kubectl', 'wait', 'pod/reader', '--namespace', reader.namespace, ...finished]);
    return `${reader.namespace}/${reader.serviceAccount} reads ${reader.secret}`;
  }
}

/** Creates throw-away keys for the holders of recovery shares. Only a disposable environment accepts them. */
async function createHolders(names: readonly string[], folder: string): Promise<void> {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  for (const name of names) {
    const pair = await generateKey({ type: 'ecc', curve: 'curve25519Legacy', userIDs: [{ name }] });
    writeFileSync(join(folder, `${name}.asc`), pair.publicKey);
    writeFileSync(join(folder, `${name}.private.asc`), pair.privateKey, { mode: 0o600 });
  }
}
