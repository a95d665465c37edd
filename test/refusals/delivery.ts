import { CsiDriver } from '../../constructs/delivery/csi';
import { Deployment } from '../../constructs/delivery/deployment';
import { ExternalSecretsOperator } from '../../constructs/delivery/external-secrets-operator';
import { VaultSecretsOperator } from '../../constructs/delivery/vault-secrets-operator';
import { WorkloadRole } from '../../constructs/delivery/workload-role';
import { KvEngine } from '../../constructs/vault/engines/kv-engine';
import { asked } from '../../constructs/vault/engines/kv-field';
import { Workload } from '../../constructs/vault/workload';
import type { Samples } from './sample';

export const delivery: Samples = {
  CsiDriverProps: {
    props: () => ({
      chart: { chart: 'secrets-store-csi-driver', version: '1.5.5' },
      providerChart: { chart: 'vault', version: '0.34.1' },
    }),
    make: (stack, props) => new CsiDriver(stack, 'driver', props),
  },
  DeliveryProps: {
    props: () => ({ as: 'payment-keys', fields: ['api_key'], env: {}, by: 'operator', onChange: 'restart' }),
    make: (stack, props) =>
      new KvEngine(stack, 'kv', { path: 'shop' })
        .secret('keys', { fields: { api_key: asked, signing_key: asked } })
        .deliver(new Workload(stack, 'payment', { namespace: 'shop', serviceAccount: 'payment' }), props),
  },
  ExternalSecretsOperatorProps: {
    props: () => ({ chart: { chart: 'external-secrets', version: '2.9.0' }, logins: { shop: ['tracker'] } }),
    make: (stack, props) => new ExternalSecretsOperator(stack, 'operator', props),
  },
  DeploymentProps: {
    props: () => ({
      image: 'registry.example.org/payment:1.2.0',
      agentImage: 'docker.io/hashicorp/vault:2.0.4',
      port: 8080,
      command: ['payment', '--quiet'],
      env: { LOG_LEVEL: 'info' },
      callsVault: true,
      replicas: 3,
      cpuMillis: 50,
      memoryMiB: 128,
    }),
    make: (stack, props) =>
      new Deployment(new Workload(stack, 'payment', { namespace: 'shop', serviceAccount: 'payment' }), props),
  },
  WorkloadRoleProps: {
    props: () => ({ cluster: 'strongroom-dev' }),
    make: (stack, props) =>
      new WorkloadRole(new Workload(stack, 'payment', { namespace: 'shop', serviceAccount: 'payment' }), props),
  },
  VaultSecretsOperatorProps: {
    props: () => ({ chart: { chart: 'vault-secrets-operator', version: '1.4.1' } }),
    make: (stack, props) => new VaultSecretsOperator(stack, 'operator', props),
  },
};
