import { readValues } from '../../constructs/platform/values-text';
import { falcoRules } from '../../constructs/runtime-security/rules';
import type { VaultValues } from '../../constructs/vault-server/vault-values';
import { customResources } from '../../synth/custom-resources';
import { synthesize } from '../../synth/synthesize';
import { texts } from '../../synth/terraform-json';
import { example } from '../example/project';
import { readRunbook, runbookNames } from './runbook-text';

const { stacks } = synthesize({ project: example, environment: 'prod' });
const resources = (type: string) => stacks.flatMap((stack) => stack.resources(type)).map(({ config }) => config);

const commandsOf = (name: string) => readRunbook(name).sections.flatMap(({ pods = '' }) => pods.split('\n'));
const commands = runbookNames().flatMap(commandsOf);
const inVault = commands.filter((line) => / -n vault /.test(line));

function settingsOf(name: string): Readonly<Record<string, string>> {
  return Object.fromEntries([...readRunbook(name).settings.matchAll(/(\w+)=(\S+)/g)].map(([, ...pair]) => pair));
}

/** The pods that the settings of a runbook name. */
function podOf(name: string): unknown {
  const { NAMESPACE, POD = '' } = settingsOf(name);
  const deployment = customResources(stacks).find(({ kind, metadata }) => {
    const { namespace, name } = metadata as Readonly<Record<string, string>>;
    return kind === 'Deployment' && namespace === NAMESPACE && `deploy/${name}` === POD;
  });
  return (deployment?.['spec'] as { readonly template: { readonly spec: unknown } } | undefined)?.template.spec;
}

const having = (...objects: readonly object[]) =>
  expect.arrayContaining(objects.map((object) => expect.objectContaining(object)));

test('k8s-login reads the token where the application and its agent have it', () => {
  const { ACCOUNT, AUDIENCE } = settingsOf('k8s-login');
  const [, mountPath, path] = /cat (\S+)\/(\S+)/.exec(commandsOf('k8s-login').join('\n'))!;
  const projected = { sources: having({ serviceAccountToken: { path, audience: AUDIENCE } }) };
  expect(podOf('k8s-login')).toMatchObject({
    serviceAccountName: ACCOUNT,
    containers: [{ name: 'app', volumeMounts: having({ name: 'vault', mountPath }) }],
    initContainers: [{ name: 'vault-agent', volumeMounts: having({ name: 'vault-agent', mountPath }) }],
    volumes: having({ name: 'vault', projected }, { name: 'vault-agent', projected }),
  });
});

test('aws-login names a pod that gets its IAM role by Pod Identity', () => {
  const { ACCOUNT, CLUSTER, NAMESPACE } = settingsOf('aws-login');
  expect(podOf('aws-login')).toMatchObject({ serviceAccountName: ACCOUNT });
  expect(resources('aws_eks_pod_identity_association')).toEqual(
    having({ cluster_name: CLUSTER, namespace: NAMESPACE, service_account: ACCOUNT }),
  );
});

test("runbooks name every container of Vault's pods, and no other", () => {
  const release = resources('helm_release').find(({ name, namespace }) => name === 'vault' && namespace === 'vault')!;
  const [values] = texts(release['values']).flatMap(readValues);
  const sidecars = (values as VaultValues).server.extraContainers.map(({ name }) => name);
  const named = inVault.flatMap((line) => / -c ([\w-]+)/.exec(line)?.[1] ?? []);
  expect(new Set(named)).toEqual(new Set(['vault', ...sidecars]));
});

test("Falco does not report the programs that runbooks start in Vault's pods", () => {
  const rule = falcoRules({ namespace: 'vault', folders: [] }).find(({ name }) => name === 'Unknown program in Vault')!;
  const known = ['cd', ...rule.condition.split(/[(), ]+/)];
  const scripts = inVault.flatMap((line) => /exec .* -- (?:sh -c ')?(.*)/.exec(line)?.[1]?.split('; ') ?? []);
  expect(scripts.length).toBeGreaterThan(4);
  expect(scripts.filter((script) => !known.includes(script.split(' ')[0]!))).toEqual([]);
});

test('logs that are selected by a label have --tail, whose default is then ten lines', () => {
  const selected = commands.filter((line) => /kubectl logs .*-l /.test(line));
  expect(selected.length).toBeGreaterThan(1);
  expect(selected.filter((line) => !line.includes('--tail='))).toEqual([]);
});
