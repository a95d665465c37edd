import { CreateKeyCommand, KMSClient } from '@aws-sdk/client-kms';
import { CreateSecretCommand, SecretsManagerClient } from '@aws-sdk/client-secrets-manager';
import { recoveryShareName } from '../../stacks/names';
import type { VaultClient } from '../../toolkit/clients/vault';
import type { Tool } from '../../toolkit/toolchain/tool';
import { awsVariables } from '../servers/moto';
import { type RaftVault, startRaftVault } from '../servers/raft-vault';
import { withoutLogin } from '../servers/without-login';

/** One Vault of its own with a seal at the emulator, not initialized, and an empty secret for each holder. */
export class CeremonyPlace {
  private constructor(
    readonly name: string,
    readonly folder: string,
    readonly address: string,
    readonly vault: VaultClient,
    private readonly server: RaftVault,
  ) {}

  static async open(
    name: string,
    tool: Tool,
    region: string,
    folder: string,
    holders: readonly string[],
  ): Promise<CeremonyPlace> {
    const { KeyMetadata } = await new KMSClient({ region }).send(new CreateKeyCommand({}));
    const secrets = new SecretsManagerClient({ region });
    for (const holder of holders)
      await secrets.send(new CreateSecretCommand({ Name: recoveryShareName(name, holder) }));
    const aws = process.env['AWS_ENDPOINT_URL']!;
    const server = await startRaftVault({ name, tool, folder, env: { ...awsVariables(aws), AWS_KMS_ENDPOINT: aws } }, [
      `seal "awskms" { region = "${region}", kms_key_id = "${KeyMetadata?.KeyId}" }`,
    ]);
    return new CeremonyPlace(name, folder, server.client.address, server.client, server);
  }

  /** While `work` runs, holders can generate a root token without a login. */
  withoutLogin<T>(work: () => Promise<T>): Promise<T> {
    const { configFile, client, child } = this.server;
    return withoutLogin({ configFile, client, signal: (signal) => child.signal(signal) }, work);
  }

  close(): Promise<void> {
    return this.server.child.stop();
  }
}
