import { principalsOf } from '../checks/access/principals';
import { images } from '../config/versions';
import { vaultUser } from '../constructs/vault-server/names';
import type { SynthesizedStack } from '../synth/synthesized-stack';
import { texts } from '../synth/terraform-json';
import { declaredSecrets } from '../toolkit/operate/secrets/secrets';

/** A workload that may read a secret. */
export interface Reader {
  readonly namespace: string;
  readonly serviceAccount: string;
  readonly audience: string;
  /** Path and role of its login. */
  readonly login: string;
  readonly role: string;
  /** Path of the secret for `vault kv get`. */
  readonly secret: string;
}

/** Finds the first workload of a tenant that logs in by its service account, and a secret that its policy lets it read. */
export function findReader(stacks: readonly SynthesizedStack[]): Reader | undefined {
  const roles = stacks.flatMap((stack) => stack.resources('vault_kubernetes_auth_backend_role'));
  const secrets = declaredSecrets(stacks);
  for (const { acl, logins } of principalsOf(stacks)) {
    const role = roles.find(({ config }) =>
      logins.some(({ at }) => at.endsWith(`/role/${config['role_name']}`)),
    )?.config;
    const secret = secrets.find(({ mount, name }) => acl.decide({ op: 'read', path: `${mount}/data/${name}` }).allowed);
    const at = logins.find((login) => login.at.endsWith(`/role/${role?.['role_name']}`))?.at;
    if (!role || !secret || !at) continue;
    return {
      namespace: texts(role['bound_service_account_namespaces'])[0]!,
      serviceAccount: texts(role['bound_service_account_names'])[0]!,
      audience: String(role['audience']),
      login: at.replace(/\/role\/.*/, '/login'),
      role: String(role['role_name']),
      secret: secret.path,
    };
  }
  return undefined;
}

/** Objects of a pod that logs in to Vault and reads the secret as soon as it exists. It prints no value. @param ca PEM */
export function readerPod(reader: Reader, ca: string): string {
  const { objects, spec } = vaultClient(reader, 'until vault kv get "$SECRET" > /dev/null; do sleep 2; done', ca);
  const metadata = { name: 'reader', namespace: reader.namespace };
  const pod = { ...v1, kind: 'Pod', metadata, spec: { ...spec, restartPolicy: 'OnFailure' } };
  return JSON.stringify({ ...v1, kind: 'List', items: [...objects, pod] });
}

const v1 = { apiVersion: 'v1' };

/**
 * Specification of a pod that logs in to Vault by its service account, and the objects that it needs.
 *
 * @param commands Run with a token in `VAULT_TOKEN`, and the path of the secret in `SECRET`.
 * @param ca PEM
 */
export function vaultClient(reader: Reader, commands: string, ca: string) {
  const { namespace, serviceAccount, audience, login, role, secret } = reader;
  const script = `VAULT_TOKEN=$(vault write -field=token "$LOGIN" role="$ROLE" jwt=@/run/vault/token)
export VAULT_TOKEN
${commands}`;
  const variables = {
    VAULT_ADDR: 'https://vault-active.vault.svc:8200',
    VAULT_CACERT: '/run/vault/ca.crt',
    HOME: '/tmp',
    LOGIN: login,
    ROLE: role,
    SECRET: secret,
  };
  const labels = { 'vault-client': 'true', owner: namespace, 'pod-security.kubernetes.io/enforce': 'restricted' };
  const token = { serviceAccountToken: { path: 'token', audience } };
  return {
    objects: [
      { ...v1, kind: 'Namespace', metadata: { name: namespace, labels } },
      { ...v1, kind: 'ServiceAccount', metadata: { name: serviceAccount, namespace } },
      { ...v1, kind: 'ConfigMap', metadata: { name: 'vault-ca', namespace }, data: { 'ca.crt': ca } },
    ],
    spec: {
      serviceAccountName: serviceAccount,
      containers: [
        {
          name: 'client',
          image: `${images.vault.repository}:${images.vault.tag}`,
          command: ['sh', '-ec', script],
          env: Object.entries(variables).map(([name, value]) => ({ name, value })),
          volumeMounts: [
            { name: 'vault', mountPath: '/run/vault' },
            { name: 'tmp', mountPath: '/tmp' },
          ],
          resources: { requests: { cpu: '10m', memory: '64Mi' }, limits: { memory: '256Mi' } },
          securityContext: {
            allowPrivilegeEscalation: false,
            readOnlyRootFilesystem: true,
            runAsNonRoot: true,
            runAsUser: vaultUser,
            capabilities: { drop: ['ALL'] },
            seccompProfile: { type: 'RuntimeDefault' },
          },
        },
      ],
      volumes: [
        { name: 'vault', projected: { sources: [token, { configMap: { name: 'vault-ca' } }] } },
        { name: 'tmp', emptyDir: {} },
      ],
    },
  };
}
