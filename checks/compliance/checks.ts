import { authority } from './authorities';
import type { ComplianceCheck } from './check';
import { logins, policies } from './drift';
import { failure, judge, ok } from './finding';
import { rotation, secrets } from './secrets';

const seal: ComplianceCheck = {
  id: 'seal',
  why: 'KMS must protect the key that encrypts all data of Vault.',
  run: async (read, { environment }) => {
    const { type } = await read('sys/seal-status');
    return type === 'awskms' ? ok('AWS KMS') : failure(`the seal is ${type}`, redeploy(environment));
  },
};

interface AuditDevice {
  readonly type: string;
  readonly options: Readonly<Record<string, string>>;
}

const audit: ComplianceCheck = {
  id: 'audit',
  why: 'Vault rejects all requests if no audit device can write. With one device, a full disk is enough.',
  run: async (read, { environment }) => {
    const devices = Object.values<AuditDevice>((await read('sys/audit')).data);
    const fix = `deploy the stack ${environment}-vault`;
    if (devices.some(({ options }) => /^(1|t|true)$/i.test(options['log_raw'] ?? ''))) {
      return failure('an audit device logs secrets in clear text (log_raw)', `disable it, then ${fix}`);
    }
    const sinks = new Set(devices.map(({ type, options }) => options['file_path'] ?? options['address'] ?? type));
    for (const nowhere of ['discard', '/dev/null']) sinks.delete(nowhere);
    const found = [...sinks].join(', ');
    if (sinks.size >= 2) return ok(found);
    return failure(sinks.size === 0 ? 'no audit device' : `only one audit sink: ${found}`, fix);
  },
};

const tls: ComplianceCheck = {
  id: 'tls',
  why: 'Without TLS 1.2 or later, others on the network can read tokens and secrets.',
  run: async (read, { environment }) => {
    const { data } = await read('sys/config/state/sanitized');
    const listeners: readonly { readonly config: Readonly<Record<string, unknown>> }[] = data.listeners;
    const weak = listeners.flatMap(({ config: { address, tls_disable = false, tls_min_version = 'tls12' } }) => {
      if (!/^(0|f|false)$/i.test(String(tls_disable))) return `${address} has no TLS`;
      return /^tls1[23]$/.test(String(tls_min_version)) ? [] : `${address} accepts ${tls_min_version}`;
    });
    return judge(weak, 'all listeners require TLS 1.2 or later', redeploy(environment));
  },
};

const shares: ComplianceCheck = {
  id: 'shares',
  why: 'If recovery shares work without a login, everyone who reaches Vault can cancel the attempts of their holders.',
  run: async (read, { environment }) => {
    const { data } = await read('sys/config/state/sanitized');
    const open: readonly string[] = data.enable_unauthenticated_access ?? [];
    return judge(
      open.map((endpoint) => `${endpoint} needs no login`),
      'no endpoint is opened for use without a login',
      `remove vault.rootWithoutLogin, ${redeploy(environment)}`,
    );
  },
};

export const complianceChecks = { seal, audit, tls, shares, policies, logins, rotation, secrets, authority } as const;

const redeploy = (environment: string) =>
  `deploy the stack ${environment}-vault-server, then run: npx strongroom roll ${environment}`;
