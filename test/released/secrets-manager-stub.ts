import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

/** Current version of a secret. */
export interface StoredShare {
  readonly VersionId: string;
  readonly SecretString: string;
}

/** Answers as Secrets Manager does, for secrets with one version, and as STS does for a caller with the role `admin`. */
export async function secretsManagerStub(secrets: Record<string, StoredShare> = {}) {
  const server = createServer(async (incoming, outgoing) => {
    const body = await text(incoming);
    const action = String(incoming.headers['x-amz-target']).split('.')[1];
    if (!action) {
      const caller = '<Account>123456789012</Account><Arn>arn:aws:sts::123456789012:assumed-role/admin/a</Arn>';
      outgoing.end(
        `<GetCallerIdentityResponse><GetCallerIdentityResult>${caller}</GetCallerIdentityResult></GetCallerIdentityResponse>`,
      );
      return;
    }
    const { SecretId, ClientRequestToken, SecretString } = JSON.parse(body);
    if (action === 'PutSecretValue') secrets[SecretId] = { VersionId: ClientRequestToken, SecretString };
    const secret = secrets[SecretId];
    const VersionIdsToStages = secret && { [secret.VersionId]: ['AWSCURRENT'] };
    outgoing.end(JSON.stringify(action === 'GetSecretValue' ? (secret ?? {}) : { VersionIdsToStages }));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { secrets, address, stop: () => new Promise((resolve) => server.close(resolve)) };
}
