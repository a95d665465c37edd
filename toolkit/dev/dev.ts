import { mkdirSync, symlinkSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { Project } from '../../config/project';
import { Delivery } from '../../constructs/delivery/delivery';
import { UserError } from '../../constructs/user-error';
import { synthesize } from '../../synth/synthesize';
import type { Context } from '../context';
import type { Identity } from '../identity';
import { type Actor, actorNamed, policyNames, tokenOf } from './actor';
import { type Delivered, deliver } from './deliveries';
import { applyAsRoot } from './each-stack';
import { providePrograms } from './programs';
import { writeSamples } from './samples';
import { type Prepared, Sandbox } from './sandbox';
import { hasUi } from './servers/vault';

export interface DevOptions {
  /** @default - `dev`, else the first environment */
  readonly environment?: string | undefined;
  /** Name of a principal or persona. @default - the root token */
  readonly as?: string | undefined;
}

/** A throw-away Vault that is ready. */
export interface DevVault extends Pick<Prepared, 'stacks' | 'leftOut'> {
  readonly environment: string;
  readonly address: string;
  /** Not every build of Vault has the UI. */
  readonly hasUi: boolean;
  /** The caller, logged in to this Vault, with the deliveries and with `vault` on PATH. */
  readonly identity: Identity;
  readonly actor: Actor | undefined;
  readonly delivered: Delivered;
  /** Names of the workloads that have deliveries. */
  readonly workloads: readonly string[];
  /** URLs of the local databases, by the variables that have them. */
  readonly databases: Readonly<Record<string, string>>;
}

/** Applies what an environment has inside Vault to a throw-away Vault, which exists while `use` runs. */
export async function dev<T>(context: Context, options: DevOptions, use: (vault: DevVault) => Promise<T>): Promise<T> {
  const { project, io } = context;
  const { environment = defaultEnvironment(project) } = options;
  const deliveries: Delivery[] = [];
  const declared = synthesize({
    project,
    environment,
    inspect: (app) => deliveries.push(...app.node.findAll().filter((construct) => construct instanceof Delivery)),
  }).stacks;
  const actor = options.as === undefined ? undefined : actorNamed(declared, options.as);
  const programs = await providePrograms(context);
  io.info(`Starting a throw-away Vault for ${environment}`);
  return Sandbox.run(programs, async (sandbox) => {
    const { root, rootToken } = sandbox.vault;
    const prepared = await sandbox.prepare(declared);
    const { stacks, leftOut } = prepared;
    if (actor) requirePolicies(actor, prepared);
    await applyAsRoot(io, sandbox, stacks);
    await writeSamples(root, stacks);
    const token = actor ? await tokenOf(root, actor) : rootToken;
    const own = deliveries.filter(({ workload }) => workload.policyName === actor?.name);
    const delivered = await deliver(io, sandbox, token, own);
    const databases = databaseUrls(prepared);
    const identity = loggedIn(context.identity, sandbox, token).with({
      ...databases,
      ...delivered.variables,
      STRONGROOM_DEV: environment,
    });
    const workloads = [...new Set(deliveries.map(({ workload }) => workload.policyName))];
    return use({
      environment,
      address: root.address,
      hasUi: await hasUi(root.address),
      stacks,
      leftOut,
      identity,
      actor,
      delivered,
      workloads,
      databases,
    });
  });
}

function defaultEnvironment({ environments }: Project): string {
  return (environments.find(({ name }) => name === 'dev') ?? environments[0])?.name ?? 'dev';
}

function requirePolicies({ name, policies }: Actor, { stacks }: Prepared): void {
  const applied = ['default', ...policyNames(stacks)];
  const missing = policies.find((policy) => !applied.includes(policy));
  if (missing)
    throw new UserError(
      `--as: '${name}' needs the policy '${missing}', which is left out. For the reason, run without --as.`,
    );
}

/** A connection is named after its mount and its name: `shop/db/config/stock` has `STRONGROOM_SHOP_DB_STOCK_URL`. */
function databaseUrls({ databases }: Prepared): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [...databases].map(([id, { kind, port, database }]) => [
      `STRONGROOM_${id.replace(/\/config\/|\W/g, '_').toUpperCase()}_URL`,
      `${kind}://127.0.0.1:${port}/${database}`,
    ]),
  );
}

function loggedIn(identity: Identity, { folder, programs, vault }: Sandbox, token: string): Identity {
  // The folder of the program can have others, which must not hide those of the caller.
  const bin = join(folder, 'bin');
  mkdirSync(bin);
  symlinkSync(programs.vault, join(bin, 'vault'));
  const ofRealVault = Object.keys(identity.variablesOf('VAULT_', 'TF_VAR_')).filter((name) => name !== 'VAULT_FORMAT');
  return identity.with({
    ...Object.fromEntries(ofRealVault.map((name) => [name, undefined])),
    PATH: [bin, identity.variables['PATH'] ?? []].flat().join(delimiter),
    VAULT_ADDR: vault.root.address,
    VAULT_TOKEN: token,
  });
}
