import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { SecretsManagerClient, UpdateSecretVersionStageCommand } from '@aws-sdk/client-secrets-manager';
import type { ListrTask } from 'listr2';
import { readPrivateKey } from 'openpgp';
import { shareHolderName } from '../../policies/names';
import { recoveryShareName } from '../../stacks/names';
import { VaultClient } from '../../toolkit/clients/vault';
import { sha256, untilActive } from '../../toolkit/deploy/init/ceremony';
import { ShareStore } from '../../toolkit/deploy/init/share-store';
import { RootGeneration } from '../../toolkit/operate/root/root-token';
import { awsAccess } from '../context';
import { awsVariables } from '../servers/moto';
import type { CeremonyDrills } from './ceremony';
import { CeremonyPlace } from './ceremony-place';
import { type KeyPair, makeHolders } from './holders';
import { openShare } from './open-share';
import type { Results } from './results';
import { policiesByHand } from './stack-by-hand';
import { Terminal } from './terminal';

const ENVIRONMENT = 'local';
const HOLDERS = ['admin', 'devops', 'security', 'backup-1', 'backup-2'];
const THRESHOLD = 3;

/** `strongroom recovery rotate`, after the first holder has lost their key. Each holder has a process of their own. */
export function shareRotation(drills: CeremonyDrills, results: Results): ListrTask[] {
  return [
    results.check(
      'recovery rotate: old shares are valid until three new ones are given, whenever it is killed, and then only new ones',
      async () => {
        const folder = join(drills.folder, 'share-rotation');
        const place = await CeremonyPlace.open(ENVIRONMENT, await drills.vault(), drills.region, folder, HOLDERS);
        const rotation = new Rotation(place, drills);
        try {
          await rotation.initialize();
          await rotation.killedBeforeVerification();
          await rotation.completes();
          await rotation.killedBeforeTheEnd();
        } finally {
          await rotation.leave();
          await place.close();
        }
        return undefined;
      },
    ),
  ];
}

class Rotation {
  private readonly terminals: Terminal[] = [];
  private readonly store: ShareStore;
  private readonly folder: string;
  private token = '';
  private keys: readonly KeyPair[] = [];
  private old: readonly { readonly share: string; readonly version: string }[] = [];

  constructor(
    private readonly place: CeremonyPlace,
    private readonly drills: CeremonyDrills,
  ) {
    this.store = new ShareStore(awsAccess(drills));
    this.folder = join(place.folder, 'keys');
  }

  async initialize(): Promise<void> {
    this.keys = await makeHolders(HOLDERS);
    const body = {
      recovery_shares: HOLDERS.length,
      recovery_threshold: THRESHOLD,
      recovery_pgp_keys: this.keys.map(({ holder }) => holder.publicKey),
    };
    const answer = await this.place.vault.expect('PUT', 'sys/init', { body, seconds: 60 });
    this.drills.secrets.push(answer.root_token);
    this.token = answer.root_token;
    const versions = (answer.recovery_keys_base64 as string[]).map(sha256);
    for (const [index, version] of versions.entries()) {
      await this.store.write(secretOf(HOLDERS[index]!), answer.recovery_keys_base64[index], version);
    }
    const shares = await this.shares('AWSCURRENT');
    this.old = shares.map((share, index) => ({ share, version: versions[index]! }));
    await untilActive(this.place.vault);

    this.keys = [...(await makeHolders(HOLDERS.slice(0, 1))), ...this.keys.slice(1)];
    mkdirSync(this.folder);
    for (const { holder, privateKey } of this.keys) {
      const key = await readPrivateKey({ armoredKey: privateKey });
      writeFileSync(join(this.folder, `${holder.name}.asc`), key.toPublic().armor());
    }
  }

  async killedBeforeVerification(): Promise<void> {
    const { starter } = await this.authorize();
    await starter.close();
    await this.generateRoot(this.old.map(({ share }) => share));
    says(await this.rotate().ends(1), 'If nobody started it, add --start-over.');
  }

  async completes(): Promise<void> {
    const { starter, nonce } = await this.authorize('--start-over');
    const [one, two, three] = (await this.shares('AWSPENDING')) as [string, string, string];
    await this.give(nonce, one);
    starter.answer(two);
    await starter.asks(`2 of ${THRESHOLD} shares`);
    starter.answer(this.old[2]!.share);
    const again = await starter.asks(`0 of ${THRESHOLD} shares`);
    says(again, 'At least one of the shares is wrong.');
    await this.generateRoot(this.old.map(({ share }) => share));

    await this.give(nonceIn(again), one);
    for (const share of [two, three]) {
      starter.answer(share);
      if (share === two) await starter.asks(`2 of ${THRESHOLD} shares`);
    }
    says(await starter.ends(0), 'All recovery shares are replaced. The old ones are no longer valid.');
    await this.onlyNewSharesAreValid();
  }

  /** Vault has verified the new shares, but the old ones are still the current versions of the secrets. */
  async killedBeforeTheEnd(): Promise<void> {
    const client = new SecretsManagerClient(awsAccess(this.drills));
    for (const [index, { version }] of this.old.entries()) {
      const SecretId = secretOf(HOLDERS[index]!);
      const RemoveFromVersionId = await this.store.version(SecretId);
      const move = { VersionStage: 'AWSCURRENT', MoveToVersionId: version, RemoveFromVersionId };
      await client.send(new UpdateSecretVersionStageCommand({ SecretId, ...move }));
    }
    const starter = this.rotate();
    await starter.asks('or type new to give the new ones');
    starter.answer('new');
    for (const [given, share] of (await this.shares('AWSPENDING')).slice(0, THRESHOLD).entries()) {
      await starter.asks(`${given} of ${THRESHOLD} shares`);
      starter.answer(share);
    }
    says(await starter.ends(0), 'Vault accepts the new shares. The earlier rotation is complete.');
    await this.onlyNewSharesAreValid();
  }

  async leave(): Promise<void> {
    for (const terminal of this.terminals) await terminal.close();
    const shown = this.terminals.map((terminal) => terminal.shown).join('\n');
    if (this.drills.secrets.some((secret) => shown.includes(secret))) throw new Error('a share is shown');
  }

  /** Gives old shares, the first one from elsewhere, while the login ends. The holder with the lost key has none. @returns the nonce of the verification */
  private async authorize(
    ...options: readonly string[]
  ): Promise<{ readonly starter: Terminal; readonly nonce: string }> {
    const [, one, two, three] = this.old.map(({ share }) => share) as [string, string, string, string];
    const login = await this.logIn('break-glass');
    const starter = this.strongroom(login, '--keys', this.folder, '--yes', ...options);
    const nonce = nonceIn(await starter.asks(`0 of ${THRESHOLD} shares`));
    await this.give(nonce, one);
    await this.root.expect('POST', 'auth/token/revoke', { body: { token: login } });
    starter.answer('');
    says(await starter.asks('Paste a new Vault token (hidden)'), 'Vault no longer accepts your token.');
    starter.answer(await this.logIn('break-glass'));
    await starter.asks(`1 of ${THRESHOLD} shares`);
    starter.answer(two);
    await starter.asks(`2 of ${THRESHOLD} shares`);
    says(
      await this.strongroom(await this.logIn(shareHolderName), '--share', nonce).ends(1),
      'Only the last share is missing.',
    );
    starter.answer(three);
    return { starter, nonce: nonceIn(await starter.asks(`0 of ${THRESHOLD} shares`)) };
  }

  private async give(nonce: string, share: string): Promise<void> {
    const holder = this.strongroom(await this.logIn(shareHolderName), '--share', nonce);
    await holder.asks('share (hidden): ');
    holder.answer(share);
    says(await holder.ends(0), `1 of ${THRESHOLD} shares are given.`);
  }

  private async onlyNewSharesAreValid(): Promise<void> {
    await this.generateRoot(await this.shares('AWSCURRENT'));
    const refused = await this.generateRoot(this.old.map(({ share }) => share)).then(
      () => false,
      () => true,
    );
    if (!refused) throw new Error('the old shares are still valid');
  }

  private async generateRoot(shares: readonly string[]): Promise<void> {
    const generation = await RootGeneration.begin(this.root);
    try {
      for (const share of shares.slice(-THRESHOLD)) await generation.give(share);
      this.drills.secrets.push(generation.token!);
      await this.place.vault.expect('POST', 'auth/token/revoke-self', { token: generation.token! });
    } finally {
      await generation.cancel();
    }
  }

  private async shares(stage: 'AWSCURRENT' | 'AWSPENDING'): Promise<readonly string[]> {
    const shares = await Promise.all(
      this.keys.map(({ holder, privateKey }) => openShare(this.store, secretOf(holder.name), privateKey, stage)),
    );
    this.drills.secrets.push(...shares);
    return shares;
  }

  private rotate(): Terminal {
    return this.strongroom(this.token, '--keys', this.folder, '--yes');
  }

  private get root(): VaultClient {
    return new VaultClient(this.place.address, undefined, this.token);
  }

  /** @returns a token with this policy of the stacks, and no other */
  private async logIn(policy: string): Promise<string> {
    await policiesByHand(this.root, this.drills.stacks, [policy]);
    const body = { policies: [policy], no_default_policy: true, ttl: '1h' };
    const { auth } = await this.root.expect('POST', 'auth/token/create', { body });
    this.drills.secrets.push(auth.client_token);
    return auth.client_token;
  }

  private strongroom(VAULT_TOKEN: string, ...options: readonly string[]): Terminal {
    const env = {
      CDKTF_OUTDIR: join(this.place.folder, 'cdktf.out'),
      VAULT_ADDR: this.place.address,
      VAULT_TOKEN,
    };
    const aws = awsVariables(process.env['AWS_ENDPOINT_URL']!);
    const terminal = new Terminal(['recovery', 'rotate', ENVIRONMENT, ...options], { ...aws, ...env });
    this.terminals.push(terminal);
    return terminal;
  }
}

function secretOf(holder: string): string {
  return recoveryShareName(ENVIRONMENT, holder);
}

function nonceIn(printed: string): string {
  return /--share (\S+)/.exec(printed)![1]!;
}

function says(printed: string, sentence: string): void {
  if (!printed.includes(sentence)) throw new Error(`it does not say '${sentence}': ${printed}`);
}
