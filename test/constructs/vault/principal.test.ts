import { tmpdir } from 'node:os';
import { TerraformStack, Testing } from 'cdktf';
import { AwsAuth } from '../../../constructs/vault/auth/aws-auth';
import { KubernetesLogin } from '../../../constructs/vault/auth/kubernetes-login';
import { KvEngine } from '../../../constructs/vault/engines/kv-engine';
import { asked } from '../../../constructs/vault/engines/kv-field';
import { Principal } from '../../../constructs/vault/principal';
import { Template } from '../../template';

test('a principal without access is refused, because Vault refuses an empty policy', () => {
  Template.of((stack) => {
    const app = new Principal(stack, 'app');
    expect(app.node.validate()).toEqual([expect.stringContaining('No access is granted to it')]);
    app.allow(stack, 'sys/tools/random/64', 'update');
    expect(app.node.validate()).toEqual([]);
  });
});

test('two secrets are two rules, and the same secret again adds none', () => {
  const template = Template.of((stack) => {
    const kv = new KvEngine(stack, 'kv', { path: 'shop' });
    const app = new Principal(stack, 'app');
    const [stripe, mail] = ['stripe', 'mail'].map((name) => kv.secret(name, { fields: { key: asked } }));
    for (const secret of [stripe, mail, stripe]) secret!.grantRead(app);
  });
  expect(template.resource('vault_policy')['policy']).toBe(
    'path "shop/data/mail" {\n  capabilities = ["read"]\n}\n\npath "shop/data/stripe" {\n  capabilities = ["read"]\n}\n',
  );
});

test('a principal can allow tokens without the policy `default` to be renewed and looked up', () => {
  const template = Template.of((stack) => {
    new Principal(stack, 'app').allowOwnToken();
  });
  expect(template.resource('vault_policy')['policy']).toBe(
    'path "auth/token/lookup-self" {\n  capabilities = ["read"]\n}\n\npath "auth/token/renew-self" {\n  capabilities = ["update"]\n}\n',
  );
});

test('a grant to a principal of another stack is refused', () => {
  const app = Testing.app({ outdir: tmpdir() });
  const [mine, theirs] = [new TerraformStack(app, 'mine'), new TerraformStack(app, 'theirs')];
  const secret = new KvEngine(mine, 'kv', { path: 'shop' }).secret('stripe', { fields: { key: asked } });
  expect(() => secret.grantRead(new Principal(theirs, 'app'))).toThrow(
    "mine/kv/stripe grants access to theirs/app, which is in another stack. Create the principal in 'mine', or attach a policy of 'mine' to its group.",
  );
});

test('an argument that the compiler would refuse gets a sentence', () => {
  Template.of((stack) => {
    const app = new Principal(stack, 'app');
    // @ts-expect-error
    expect(() => app.allow('shop', 'shop/data/app', 'read')).toThrow("stack/app: from: Give a construct, not 'shop'.");
    // @ts-expect-error
    expect(() => new KubernetesLogin('app', {})).toThrow("KubernetesLogin: principal: Give a Principal, not 'app'.");
    // @ts-expect-error
    expect(() => new Principal(undefined, 'app')).toThrow("'app': scope: Give a construct, not undefined.");
    expect(() => new Principal(stack, 'app')).toThrow("stack: name: 'app' exists already.");
    expect(() => app.allow(stack, 'shop/+*', 'read')).toThrow('stack/app: path "shop/+*": invalid use of wildcards');
    app.allowOwnToken();
  });
});

test('what `acl lint` finds is refused in the policy of a principal, with the grant that it comes from', () => {
  Template.of((stack) => {
    const { accessor } = new AwsAuth(stack, 'aws', {
      path: 'aws',
      region: 'ap-southeast-1',
      serverId: 'vault',
    });
    const mistakes = (path: string) => {
      const app = new Principal(stack, `app-${path.length}`);
      app.allow(stack, path, 'read');
      return app.node.validate();
    };
    expect(mistakes('shop/data/*/config')).toEqual([
      expect.stringMatching(/^path "shop\/data\/\*\/config": .+ Granted by stack \(read\)\.$/),
    ]);
    expect(mistakes('shop/data/{{identity.entity.name}}/*')).toHaveLength(1);
    expect(mistakes('shop/data/{{identity.entity.id}}/*')).toEqual([]);
    expect(mistakes(`shop/data/{{identity.entity.aliases.${accessor}.name}}/*`)).toEqual([]);
  });
});
