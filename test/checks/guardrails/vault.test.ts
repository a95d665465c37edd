import { auditDevices } from '../../../checks/guardrails/rules/audit-devices';
import { awsLogins } from '../../../checks/guardrails/rules/aws-logins';
import { loginAudiences } from '../../../checks/guardrails/rules/login-audiences';
import { noKubernetesManifest } from '../../../checks/guardrails/rules/no-kubernetes-manifest';
import { pinnedVersions } from '../../../checks/guardrails/rules/pinned-versions';
import { tlsVerified } from '../../../checks/guardrails/rules/tls-verified';
import { vaultTls } from '../../../checks/guardrails/rules/vault-tls';
import { synthesize } from '../../../synth/synthesize';
import type { Block } from '../../../synth/terraform-json';
import { smallProject, trial } from '../../small-project';
import { findings, resource, stackOf } from './findings';

const release = (config: Block) => resource('helm_release', { chart: 'vault', version: '0.34.1', ...config });
const found = ['helm_release.it'];

describe('Vault accepts TLS only', () => {
  const values = (...documents: string[]) => findings(vaultTls, release({ values: documents }));
  const on = 'global:\n  tlsDisable: false\n';
  const server = (hcl: string) => JSON.stringify({ global: { tlsDisable: false }, server: { ha: { config: hcl } } });

  test('if the values enable it, as YAML or JSON', () => {
    expect(values(on)).toEqual([]);
    expect(values('{"global": {"tlsDisable": false}}')).toEqual([]);
    expect(values('server: {}', on)).toEqual([]);
    expect(values(server('listener "tcp" {\n  address = "[::]:8200"\n  tls_disable = false\n}'))).toEqual([]);
  });

  test('but not with the defaults of the chart', () => {
    expect(values('injector: {enabled: false}')).toEqual(found);
    expect(findings(vaultTls, release({}))).toEqual(found);
  });

  test.each([
    'tls_disable = 1',
    'tls_disable = "true"',
    'tls_disable=true',
    '"tls_disable": true',
    'tls_disable = ${x}',
  ])('but not if a listener has %s', (setting) => {
    expect(values(server(`listener "tcp" {\n  ${setting}\n}`))).toEqual(found);
  });

  test('also between nodes', () => {
    expect(values(server('retry_join {\n  leader_api_addr = "https://vault-0:8200"\n}'))).toEqual([]);
    expect(values(server('retry_join {\n  leader_api_addr = "http://vault-0:8200"\n}'))).toEqual(found);
    expect(values(on, 'server: {ha: {apiAddr: "http://vault-0:8200"}}')).toEqual(found);
  });

  test('but not if another document or a single value disables it', () => {
    expect(values(on, 'global: {tlsDisable: true}')).toEqual(found);
    expect(findings(vaultTls, release({ values: [on], set: [{ name: 'global.tlsDisable', value: 'true' }] }))).toEqual(
      found,
    );
  });

  test('and values in an expression cannot be checked', () => {
    expect(values('${jsonencode({"global" = {"tlsDisable" = false}})}')).toEqual(found);
  });

  test('wherever the chart comes from, but other charts are not checked', () => {
    expect(findings(vaultTls, release({ chart: 'oci://mirror.example/charts/vault' }))).toEqual(found);
    expect(findings(vaultTls, release({ chart: 'cert-manager' }))).toEqual([]);
  });
});

describe('certificates are verified', () => {
  test('by providers, and the Vault provider uses https', () => {
    const provider = (type: string, config: Block) => findings(tlsVerified, { provider: { [type]: [config] } });
    expect(provider('vault', { address: 'https://vault.example:8200' })).toEqual([]);
    expect(provider('vault', {})).toEqual([]);
    expect(provider('vault', { address: 'http://vault.example:8200' })).toEqual(['provider.vault']);
    const byDefault = (address: string) =>
      findings(tlsVerified, {
        provider: { vault: [{ address: '${var.at}' }] },
        variable: { at: { default: address } },
      });
    expect(byDefault('https://vault.example:8200')).toEqual([]);
    expect(byDefault('http://vault.example:8200')).toEqual(['provider.vault']);
    expect(provider('vault', { skip_tls_verify: true })).toEqual(['provider.vault']);
    expect(provider('helm', { kubernetes: { insecure: true } })).toEqual(['provider.helm']);
    expect(provider('kubernetes', { insecure: false })).toEqual([]);
    expect(provider('kubernetes', { insecure: '${var.insecure}' })).toEqual(['provider.kubernetes']);
  });

  test('by Vault as a client', () => {
    const connection = (postgresql: Block) =>
      findings(tlsVerified, resource('vault_ldap_auth_backend', { postgresql }));
    expect(connection({ insecure_tls: false })).toEqual([]);
    expect(connection({ insecure_tls: true })).toEqual(['vault_ldap_auth_backend.it']);
  });

  test('by pods of Helm releases', () => {
    const values = (text: string) => findings(tlsVerified, release({ values: [text] }));
    expect(values('server: {extraEnvironmentVars: {VAULT_SKIP_VERIFY: "false"}}')).toEqual([]);
    expect(values('server: {extraEnvironmentVars: {VAULT_SKIP_VERIFY: "true"}}')).toEqual(found);
    expect(values('config: |\n  telemetry {\n    tls_skip_verify = true\n  }')).toEqual(found);
    expect(values('args: ["--skip-verify=true"]')).toEqual(found);
    expect(values('note: skip the line, verify = true')).toEqual([]);
  });
});

describe('audit devices', () => {
  const audits = (...configs: Block[]) => ({
    resource: { vault_audit: Object.fromEntries(configs.map((config, index) => [`device${index}`, config])) },
  });
  const file = { type: 'file', options: { file_path: '/vault/audit/audit.log' } };
  const stdout = { type: 'file', options: { file_path: 'stdout' } };
  const socket = { type: 'socket', options: { address: 'collector:9090' } };

  test('write to two different sinks', () => {
    expect(findings(auditDevices, audits(file, stdout), 'vault')).toEqual([]);
    expect(findings(auditDevices, audits(file, socket), 'vault')).toEqual([]);
    expect(findings(auditDevices, audits(file, file), 'vault')).toEqual(['prod-vault']);
    expect(findings(auditDevices, audits(file), 'vault')).toEqual(['prod-vault']);
    expect(findings(auditDevices, {}, 'vault')).toEqual(['prod-vault']);
  });

  test('are not required in other stacks', () => {
    expect(findings(auditDevices, {}, 'tenant-kgc')).toEqual([]);
  });
});

test('kubernetes_manifest is not used', () => {
  expect(findings(noKubernetesManifest, resource('kubernetes_manifest', {}))).toEqual(['kubernetes_manifest.it']);
  expect(findings(noKubernetesManifest, resource('kubernetes_config_map_v1', {}))).toEqual([]);
});

describe('one exact version', () => {
  test('of a chart is required, unless the chart is in a folder', () => {
    expect(findings(pinnedVersions, release({}))).toEqual([]);
    expect(findings(pinnedVersions, release({ version: 'v1.21.1' }))).toEqual([]);
    expect(findings(pinnedVersions, release({ chart: '/charts/vault', version: undefined }))).toEqual([]);
    expect(findings(pinnedVersions, release({ version: undefined }))).toEqual(found);
    expect(findings(pinnedVersions, release({ version: '~> 0.34' }))).toEqual(found);
    expect(findings(pinnedVersions, release({ version: '${var.version}' }))).toEqual(found);
  });

  test.each([
    ['image: {repository: hashicorp/vault, tag: 2.0.4}', 0],
    ['agentImage: {repository: hashicorp/vault, tag: latest}', 1],
    ['image: {repository: hashicorp/vault, tag: "${var.tag}"}', 1],
    ['image: {repository: hashicorp/vault}', 0],
    ['image: hashicorp/vault', 1],
    ['image: mirror.example:5000/vault', 1],
    ['image: mirror.example:5000/vault:2.0.4', 0],
    ['image: hashicorp/vault@sha256:0123', 0],
  ])('of an image is required: %s', (values, count) => {
    expect(findings(pinnedVersions, release({ values: [values] }))).toHaveLength(count);
  });

  test('of an image in a Kubernetes resource is required', () => {
    const job = (image: string) =>
      findings(pinnedVersions, resource('kubernetes_cron_job_v1', { spec: { container: [{ image }] } }));
    expect(job('busybox:1.36')).toEqual([]);
    expect(job('busybox:latest')).toEqual(['kubernetes_cron_job_v1.it']);
  });

  test('cannot be checked if the values are an expression', () => {
    expect(findings(pinnedVersions, release({ values: ['${yamlencode({})}'] }))).toEqual(found);
  });
});

describe('an AWS login accepts an IAM role', () => {
  const login = (role: string, made = 'strongroom-prod-shop') =>
    findings(awsLogins, {
      resource: {
        aws_iam_role: { it: { name: made } },
        vault_aws_auth_backend_role: { it: { bound_iam_principal_arns: [`arn:aws:iam::111122223333:role/${role}`] } },
      },
    });

  test.each(['strongroom-prod-shop', 'strongroom-prod-ci-apply', 'platform/break-glass', 'shop'])('%s', (role) => {
    expect(login(role)).toEqual([]);
  });

  test.each(['trial', 'trial-eu'])(
    'of the runners of %s, with the names that docs/guides/pipelines.md gives them',
    (name) => {
      const arn = (job: string) => `arn:aws:iam::${trial.account}:role/strongroom-${name}-ci-${job}`;
      const logins = { oidc: {}, roleArns: { 'ci-plan': [arn('plan'), arn('save')], 'ci-apply': [arn('apply')] } };
      const project = smallProject({
        environments: [{ ...trial, name, logins }],
      });
      const vault = synthesize({ project }).stacks.find(({ part }) => part === 'vault')!;
      expect(JSON.stringify(vault.resources('vault_aws_auth_backend_role'))).toContain(arn('save'));
      expect(awsLogins.check(vault).map(({ fix }) => fix)).toEqual([]);
    },
  );

  test.each([
    'strongroom-prod-orders',
    'strongroom-prod-x/orders',
    'strongroom-prod-ci-apply-2',
    'strongroom-prod-x-ci-apply',
    'strongroom-dr-shop',
  ])('but not %s, which CI can take over', (role) => {
    expect(login(role)).toEqual(['vault_aws_auth_backend_role.it']);
  });
});

test('a proof of identity for the Vault of one environment is useless in another', () => {
  const dev = { name: 'dev', account: '333344445555', disposable: false, production: false };
  const jwt = (audience: string) => resource('vault_jwt_auth_backend_role', { bound_audiences: [audience] });
  const aws = (header: string) => resource('vault_aws_auth_backend_client', { iam_server_id_header_value: header });
  const found = (own: Block, other: Block) => {
    const stack = stackOf(own, 'tenant-shop');
    return loginAudiences.check(stack, [stack, stackOf(other, 'tenant-shop', dev)]).length;
  };
  expect([found(jwt('vault'), jwt('vault')), found(jwt('vault-prod'), jwt('vault-dev'))]).toEqual([1, 0]);
  expect([found(aws('vault'), aws('vault')), found(aws('vault-prod'), aws('vault-dev'))]).toEqual([1, 0]);
});
