import { randomUUID } from 'node:crypto';
import type { ListrTask } from 'listr2';
import type { VaultNode, VaultNodes } from '../servers/vault-nodes';
import { withoutLogin } from '../servers/without-login';
import type { AccountRun } from './account-run';
import { auditFromHere, auditSoFar } from './audit';
import { doctor } from './doctor';
import type { Results } from './results';
import { rolling } from './roll';
import { generateRoot, revokeRoot } from './run-root';
import { secretOperations } from './secret-operations';
import { snapshotDrill } from './snapshot-drill';
import { tlsHandshakes } from './tls-handshakes';

/** The Vault of the platform, asked what it is for, and then mistreated. */
export class VaultSteps {
  /** What Vault acknowledged, by path. */
  private readonly written = new Map<string, string>();

  constructor(
    private readonly run: AccountRun,
    private readonly results: Results,
  ) {}

  /** In this order. */
  tasks(): ListrTask[] {
    const { run, results } = this;
    return [
      results.check('the holders of recovery shares make a root token, which only this run has', async () =>
        withoutLogin(await this.nodes.leader(), () => generateRoot(run, run.privateKeys)),
      ),
      results.check('what is written is read back from every node', async () => {
        const leader = await this.nodes.leader();
        await leader.client.expect('POST', 'sys/mounts/e2e', { token: this.token, body: { type: 'kv' } });
        await this.write(leader);
        await this.readBack(this.nodes.all);
        return undefined;
      }),
      auditFromHere(run, results),
      ...secretOperations(run, results),
      ...tlsHandshakes(run, results),
      auditSoFar(run, results),
      results.check('restart of all nodes: unsealed without anyone, nothing lost', async () => {
        await this.nodes.untilOneMayFail(this.token);
        await this.nodes.stop();
        await Promise.all(this.nodes.all.map((node) => node.start()));
        await Promise.all(this.nodes.all.map((node) => node.untilUnsealed()));
        const leader = await this.nodes.leader();
        await this.readBack([leader]);
        return `${this.written.size} of ${this.written.size} values read back`;
      }),
      ...doctor(run, results),
      ...rolling(run, results),
      ...snapshotDrill(run, results),
      results.check('root is revoked when nothing needs it any more, and is dead', () => revokeRoot(run)),
    ];
  }

  /** Writes a value that nobody else knows. */
  private async write(leader: VaultNode): Promise<void> {
    const [path, value] = [`e2e/${this.written.size}`, randomUUID()];
    await leader.client.expect('PUT', path, { token: this.token, body: { value } });
    this.written.set(path, value);
    this.run.secrets.push(value);
  }

  private async readBack(nodes: readonly VaultNode[]): Promise<void> {
    for (const { name, client } of nodes) {
      for (const [path, value] of this.written) {
        const { data } = await client.expect('GET', path, { token: this.token });
        if (data.value !== value) throw new Error(`${path} holds another value at ${name} than was written`);
      }
    }
  }

  private get nodes(): VaultNodes {
    return this.run.nodes;
  }

  private get token(): string {
    return this.run.root.token;
  }
}
