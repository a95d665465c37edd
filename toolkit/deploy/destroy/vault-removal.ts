import { shellWord } from '../../../checks/changes/refusal';
import { UserError } from '../../../constructs/user-error';
import { encodedPath, type Method, type VaultClient } from '../../clients/vault';
import { counted } from '../../text';
import { isBelow, prefixOf, type StateObject } from './state-objects';

const ACCESSORS = 'auth/token/accessors/';

/** Vault answers when it has revoked every lease of a mount, each with a call to a database or a cloud. */
const LONG = 600;

/**
 * What must happen in Vault before Terraform deletes the rest of a stack. Terraform would delete a database connection before its
 * leases, which Vault then cannot revoke, and it would leave the tokens of a role valid. Every step can be repeated.
 */
export class VaultRemoval {
  /** The objects that {@link run} deletes. */
  readonly deleted: readonly StateObject[];
  private readonly mounts: readonly StateObject[];
  /** Paths of the mounts. Vault adds the last slash of a prefix itself. */
  private readonly leased: readonly string[];
  /** Roles in auth methods of other stacks. */
  private readonly roles: readonly StateObject[];
  private readonly policies: readonly string[];

  constructor(
    private readonly vault: VaultClient,
    private readonly objects: readonly StateObject[],
  ) {
    const prefixes = objects.flatMap((one) => prefixOf(one) ?? []);
    const named = (path: RegExp) => objects.filter(({ inVault, identity }) => inVault && path.test(identity?.id ?? ''));
    this.mounts = objects.filter(prefixOf);
    this.leased = prefixes.map((prefix) => prefix.slice(0, -1));
    this.roles = named(/^auth\/.+\/role\/[^/]+$/).filter((one) => isDeleted(one) && !isBelow(prefixes, one));
    this.policies = named(/^sys\/policies\/acl\//).map(({ identity }) => identity!.id.split('/').slice(3).join('/'));
    this.deleted = [...this.mounts, ...this.roles, ...objects.filter((one) => isBelow(prefixes, one))];
  }

  /** Returns the first thing that the token of the caller cannot do, such as `delete sys/mounts/shop`. */
  async forbidden(): Promise<string | undefined> {
    const rest = this.objects.filter((one) => one.inVault && !this.deleted.includes(one));
    // The identity of these is not the path of a request.
    const isRequest = (one: StateObject) =>
      one.identity && isDeleted(one) && !/^identity\/|\/(signed|imported)\//.test(one.identity.id);
    const needed: readonly (readonly [path: string, ...capabilities: string[]])[] = [
      ...[...this.mounts, ...this.roles, ...rest.filter(isRequest)].map(({ identity }) =>
        /^sys\/(auth|audit)\//.test(identity!.id)
          ? ([identity!.id, 'delete', 'sudo'] as const)
          : ([identity!.id, 'delete'] as const),
      ),
      ...this.leased.map((prefix) => [`sys/leases/revoke-prefix/${prefix}`, 'update', 'sudo'] as const),
      ...(this.hasTokens
        ? ([
            [ACCESSORS, 'list', 'sudo'],
            ['auth/token/lookup-accessor', 'update'],
            ['auth/token/revoke-accessor', 'update'],
          ] as const)
        : []),
    ];
    if (needed.length === 0) return undefined;
    const body = { paths: needed.map(([path]) => path) };
    const answer = await this.vault.call('POST', 'sys/capabilities-self', { body, seconds: 30 });
    // CI's tokens cannot ask for their capabilities.
    const granted = (path: string): readonly string[] => answer.body?.data?.[path] ?? [];
    const lacking = needed.find(
      ([path, ...wanted]) => !granted(path).includes('root') && !wanted.every((one) => granted(path).includes(one)),
    );
    return lacking && `${lacking[1]} ${lacking[0]}`;
  }

  /** @throws UserError if Vault refuses a step. */
  async run(say: (line: string) => void): Promise<void> {
    for (const prefix of this.leased) {
      say(`Revoking the leases of ${prefix}`);
      await this.send('PUT', `sys/leases/revoke-prefix/${prefix}`, { sync: true }).catch(({ message }: Error) => {
        throw new UserError(
          `Vault cannot revoke the leases of ${prefix}: ${message}\nRepair the server that has these credentials, and run this again. ` +
            `If it no longer exists, first run: vault lease revoke -force -prefix ${shellWord(prefix)}`,
        );
      });
    }
    // Otherwise, clients would log in again.
    for (const { identity } of this.roles) await this.delete(identity!.id);
    if (this.hasTokens) say(`Revoked ${counted(await this.revokeTokens(say), 'token')}`);
    // Vault also revokes what was leased in the meantime.
    for (const { identity } of this.mounts) {
      say(`Deleting the ${identity!.label}`);
      await this.delete(identity!.id);
    }
  }

  private get hasTokens(): boolean {
    return this.roles.length + this.policies.length > 0;
  }

  /** Vault cannot search tokens, so this reads each one. @returns how many it has revoked */
  private async revokeTokens(say: (line: string) => void): Promise<number> {
    const queue: string[] = (await this.send('LIST', ACCESSORS)).data.keys;
    let revoked = 0;
    const work = async () => {
      for (let accessor = queue.pop(); accessor; accessor = queue.pop()) {
        if (queue.length > 0 && queue.length % 1000 === 0) say(`${queue.length} tokens left to check`);
        const found = await this.vault.call('POST', 'auth/token/lookup-accessor', { body: { accessor }, seconds: 30 });
        // It has expired since the list, or was revoked with its parent.
        if (JSON.stringify(found.body?.errors ?? []).match(/invalid accessor|bad token/)) continue;
        if (found.status !== 200)
          throw new UserError(`Vault cannot look up a token: ${found.body?.errors?.join('; ')}`);
        if (!this.isOwn(found.body.data)) continue;
        await this.send('POST', 'auth/token/revoke-accessor', { accessor });
        revoked++;
      }
    };
    await Promise.all(Array.from({ length: 8 }, work));
    return revoked;
  }

  /** People get the policies of a tenant through groups, and keep their tokens. So does a token that has other policies too. */
  private isOwn({ path, meta, policies }: Token): boolean {
    const role = `${path.replace(/login$/, 'role/')}${meta?.['role'] ?? meta?.['role_name']}`.toLowerCase();
    const given = (policies ?? []).filter((one) => one !== 'default');
    return (
      this.roles.some(({ identity }) => identity!.id.toLowerCase() === role) ||
      (given.length > 0 && given.every((one) => this.policies.includes(one)))
    );
  }

  private async delete(path: string): Promise<void> {
    await this.send('DELETE', path, undefined, 404);
  }

  private async send(method: Method, path: string, body?: object, alsoFine?: number) {
    const encoded = encodedPath(path);
    const answer = await this.vault.call(method, encoded, { seconds: LONG, ...(body && { body }) });
    if (answer.status < 300 || answer.status === alsoFine) return answer.body;
    throw new UserError(`${method} ${path}: ${answer.status} ${answer.body?.errors?.join('; ').trim() ?? ''}`);
  }
}

function isDeleted({ attributes }: StateObject): boolean {
  return attributes['disable_delete'] !== true;
}

interface Token {
  /** Of its login. */
  readonly path: string;
  readonly meta: Readonly<Record<string, string>> | null;
  readonly policies: readonly string[] | null;
}
