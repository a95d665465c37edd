import type { ProjectConfig } from '../config/define-config';
import type { CheckedStack } from '../config/guardrail';
import { readProject } from '../config/project';
import { suggestion } from '../constructs/suggestion';
import { UserError } from '../constructs/user-error';
import { type Operation, operations } from '../constructs/vault/acl/operations';
import { needsSudo } from '../constructs/vault/acl/sudo-paths';
import { engineKind } from '../constructs/vault/internal/kinds/lookup';
import { findProjectRoot } from '../synth/load-project';
import { synthesize } from '../synth/synthesize';
import { isInEngine } from './access/engine-path';
import { type AccessPrincipal, principalsOf } from './access/principals';
import { pathsIn, usersOf } from './access/readers';
import { type AccessReport, accessReport } from './access/report';
import { checkStacks } from './guardrails/check';

/** A finding of a guardrail that no waiver covers. */
export interface TestedFinding {
  /** ID of the guardrail, for example `SR-VAULT-06`. */
  readonly rule: string;
  /** Construct path. */
  readonly path: string;
  readonly fix: string;
}

/**
 * One environment of a project, synthesized in memory for tests. It needs no credentials, and changes no file of the project. A synthesis
 * takes seconds, so create one for all tests of a file. A name or path that does not exist is an error, so a typo cannot pass a test.
 *
 * @example
 * import config from '../strongroom.config';
 * const prod = new TestedEnvironment(config, 'prod');
 * test('only the checkout reads the key', () => expect(prod.readersOf('shop/kv/data/stripe')).toEqual(['shop-checkout']));
 */
export class TestedEnvironment {
  /**
   * Findings of Strongroom's guardrails and of the project's own that no waiver covers. Each has `rule`, `path` and `fix`.
   *
   * @example
   * expect(prod.findings).toEqual([]);
   */
  readonly findings: readonly TestedFinding[];
  private readonly stacks: readonly CheckedStack[];
  private readonly principals: readonly AccessPrincipal[];
  private readonly report: AccessReport;

  /**
   * @param name Name of the environment.
   * @throws UserError if the project has a mistake, or no environment of this name.
   */
  constructor(
    config: ProjectConfig,
    readonly name: string,
  ) {
    const project = readProject(config, findProjectRoot() ?? process.cwd());
    const { stacks } = synthesize({ project, environment: name });
    const { findings } = checkStacks(stacks, project);
    this.findings = findings.map(({ guardrail, path, fix }) => ({ rule: guardrail.id, path, fix }));
    this.stacks = stacks;
    this.principals = principalsOf(stacks);
    this.report = accessReport(name, stacks);
  }

  /**
   * Returns the principals whose policies let them read a path, sorted, by their names in docs/access. Those that would have to escalate
   * their privileges first are not included.
   *
   * @param path API path of a declared secret, or another path in a secrets engine that a policy names. For any other, use {@link can}.
   * @example
   * expect(prod.readersOf('shop/kv/data/stripe')).toEqual(['shop-checkout']);
   */
  readersOf(path: string): readonly string[] {
    const paths = pathsIn(this.report);
    if (!paths.includes(path)) this.refuse('path', path, paths, 'docs/access lists all paths.');
    return usersOf(path, this.report)
      .filter(({ access }) => access.capabilities.includes('read'))
      .map(({ principal }) => principal.name);
  }

  /**
   * Returns whether the policies of a principal allow an operation. A rule that limits parameters or requires wrapping counts as allowing.
   *
   * @param principal Its name in docs/access, for example `shop-checkout` or `group operator`.
   * @param operation `read`, `list`, `create`, `update`, `patch`, `delete`, or another one of `strongroom acl can`. For a write:
   * `create` if the path does not exist yet, else `update`.
   * @param path API path, without `/v1/`.
   * @example
   * expect(prod.can('shop-checkout', 'update', 'shop/kv/data/stripe')).toBe(false);
   */
  can(principal: string, operation: Operation, path: string): boolean {
    const found = this.principals.find(({ name }) => name === principal);
    const names = this.principals.map(({ name }) => name);
    if (!found) return this.refuse('principal', principal, names, 'docs/access lists all principals.');
    if (!operations.includes(operation)) this.refuse('operation', operation, operations);
    const { mounts } = this.report;
    const engines = mounts.map((mount) => `${mount.path}/`).filter(isInEngine);
    if (isInEngine(`${path}/`) && !engines.some((mount) => `${path}/`.startsWith(mount)))
      this.refuse('secrets engine for', path, engines, `Begin the path with one of ${engines.join(', ')}.`);
    this.refuseUndeclared(path);
    // Vault's HTTP API adds the slash of a list.
    const request = { op: operation, path: operation === 'list' ? path.replace(/\/?$/, '/') : path };
    const { because, sudo } = found.acl.decide(request);
    const pkiMounts = mounts.filter(({ type }) => type === 'pki').map((mount) => mount.path);
    return !['no rule', 'deny', 'capability missing'].includes(because) && (sudo || !needsSudo(request, pkiMounts));
  }

  /**
   * Returns a stack as Terraform reads it: the `CheckedStack` that guardrails get. CDKTF's matchers take `JSON.stringify(stack.json)`.
   *
   * @param part Name without the environment, for example `network` or `tenant-shop`.
   * @example
   * const mounts = prod.stack('tenant-shop').resources('vault_mount');
   * expect(mounts.map(({ config }) => config['path'])).toEqual(['shop/kv']);
   */
  stack(part: string): CheckedStack {
    const parts = this.stacks.map((stack) => stack.part);
    return this.stacks[parts.indexOf(part)] ?? this.refuse('stack', part, parts);
  }

  /** Refuses the path of a secret, a role or a key that the program does not declare, unless it is a secret that someone can read. */
  private refuseUndeclared(path: string): void {
    const mount = this.report.mounts.find((one) => path.startsWith(`${one.path}/`));
    const [endpoint = '', name = ''] = path.slice(`${mount?.path}/`.length).split('/');
    const paths = pathsIn(this.report);
    if (!mount || name === '' || paths.includes(path)) return;
    const exists = engineKind(mount.type).kvVersion
      ? endpoint !== 'data' || this.principals.some(({ acl }) => acl.decide({ op: 'read', path }).allowed)
      : !/^((static-)?creds|sts|issue|sign|encrypt|decrypt)$/.test(endpoint) ||
        this.stacks.some((stack) =>
          stack.allResources().some(({ config }) => config['name'] === name || config['role'] === name),
        );
    if (!exists) this.refuse('path', path, paths, 'docs/access lists all paths.');
  }

  private refuse(kind: string, given: string, known: readonly string[], others?: string): never {
    throw new UserError(`${this.name}: there is no ${kind} '${given}'. ${suggestion(given, known, others)}`);
  }
}
