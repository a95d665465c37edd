import type { DeliveryProps } from '../../../constructs/delivery/delivery';
import { Deployment, type DeploymentProps } from '../../../constructs/delivery/deployment';
import { KvEngine } from '../../../constructs/vault/engines/kv-engine';
import { asked, random } from '../../../constructs/vault/engines/kv-field';
import { Workload } from '../../../constructs/vault/workload';
import { Template } from '../../template';
import { releaseValues } from '../platform/release-values';

const program: DeploymentProps = {
  image: 'registry.example.org/payment:1.2.0',
  agentImage: 'docker.io/hashicorp/vault:2.0.4',
  port: 8080,
};

/** Objects in the cluster, by kind. */
const delivered = (
  by: 'agent' | 'csi' | 'operator',
  props: Partial<DeliveryProps<'api_key'>> = {},
  deployed = true,
) => {
  const template = Template.of((stack) => {
    const keys = new KvEngine(stack, 'kv', { path: 'shop' }).secret('payment/api-keys', {
      fields: { api_key: asked, signing_key: random(64) },
    });
    const payment = new Workload(stack, 'shop-payment', { namespace: 'shop', serviceAccount: 'payment' });
    if (deployed) new Deployment(payment, program);
    keys.deliver(payment, { as: 'payment-keys', fields: ['api_key'], by, onChange: 'reloads-itself', ...props });
  });
  const { resources } = releaseValues(template.resource('helm_release'));
  return Object.fromEntries(resources.map((one: { kind: string }) => [one.kind, one]));
};

const podOf = ({ Deployment }: ReturnType<typeof delivered>) => Deployment.spec.template.spec;
const inMemory = delivered('agent');

test('the agent keeps values in memory, and copies none into the cluster', () => {
  expect(Object.keys(inMemory)).toEqual(['ServiceAccount', 'Deployment', 'Service', 'PodDisruptionBudget']);
  expect(podOf(inMemory).volumes).toContainEqual({
    name: 'payment-keys',
    emptyDir: expect.objectContaining({ medium: 'Memory' }),
  });
});

test('the application starts when the agent has written all files', () => {
  const [agent] = podOf(inMemory).initContainers;
  expect(agent).toMatchObject({ restartPolicy: 'Always', image: program.agentImage });
  expect(agent.startupProbe.exec.command.at(-1)).toBe(
    'test -e /run/secrets/payment-keys/api_key && test -e /run/agent/secrets.json',
  );
});

test('nobody else can use the token of the agent', () => {
  const config = JSON.parse(inMemory['Deployment'].spec.template.metadata.annotations['vault-agent']);
  expect(Object.keys(config).sort()).toEqual(['auto_auth', 'template', 'template_config', 'vault']);
  expect(Object.keys(config.auto_auth)).toEqual(['method']);
  const [application] = podOf(inMemory).containers;
  expect(application.volumeMounts.map(({ name }: { name: string }) => name)).toEqual([
    'tmp',
    'vault-agent-json',
    'payment-keys',
  ]);
});

test('the application finds its files in the same place, whoever delivers them', () => {
  const copied = delivered('operator');
  expect(copied).toHaveProperty('VaultStaticSecret');
  for (const objects of [copied, inMemory, delivered('csi')]) {
    expect(podOf(objects).containers[0].volumeMounts).toContainEqual({
      name: 'payment-keys',
      mountPath: '/run/secrets/payment-keys',
      readOnly: true,
    });
  }
  const [application] = podOf(inMemory).containers;
  const volumeMounts = application.volumeMounts.filter(({ name }: { name: string }) => name !== 'vault-agent-json');
  expect(podOf(copied).containers).toEqual([{ ...application, volumeMounts }]);
  expect(podOf(copied).initContainers).toEqual([]);
});

test('what the agent cannot do is refused', () => {
  expect(() => delivered('agent', { onChange: 'restart' })).toThrow(
    "payment-keys: onChange: 'restart' needs the operator. Others change files, and restart nothing. Use 'reloads-itself', or remove by.",
  );
});

test('a variable needs a restart, and a field that is delivered', () => {
  const env = { API_KEY: 'api_key' } as const;
  expect(podOf(delivered('operator', { env, onChange: 'restart' })).containers[0].env).toEqual([
    { name: 'API_KEY', valueFrom: { secretKeyRef: { name: 'payment-keys', key: 'api_key' } } },
  ]);
  expect(() => delivered('operator', { env })).toThrow('env: Environment variables never change in a running pod.');
  expect(() => delivered('operator', { env: { KEY: 'signing_key' as 'api_key' }, onChange: 'restart' })).toThrow(
    'env: has a field that is not delivered.',
  );
});

test('a file with subPath, which would never change, is refused', () => {
  expect(() => delivered('operator', { subPath: 'api_key' } as object)).toThrow("there is no 'subPath' here.");
});
