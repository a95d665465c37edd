import { readFileSync } from 'node:fs';
import { Environment } from '@marcbachmann/cel-js';
import { admittedObjects, refusedObjects } from '../../../checks/scans/admission-examples';
import { admissionRules } from '../../../constructs/platform/admission-rules';
import { synthesizeAll } from '../../all-stacks';
import type { Block } from '../../template';
import { releaseValues } from './release-values';

interface Constraint {
  readonly kind: string;
  readonly spec: {
    readonly enforcementAction: string;
    readonly match: { readonly kinds: readonly { readonly kinds: string[] }[]; readonly excludedNamespaces: string[] };
    readonly parameters?: object;
  };
}

const release = (name: string) =>
  synthesizeAll()
    .stacks.find((stack) => stack.name === 'prod-admission')!
    .resources('helm_release')
    .find(({ config }) => config['name'] === name)!.config;
const templates: readonly Block[] = releaseValues(release('constraint-templates')).resources;
const constraints: readonly Constraint[] = releaseValues(release('constraints')).resources;
const cel = new Environment({ enableOptionalTypes: true, unlistedVariablesAreDyn: true });

/** Kinds of the rules that an object breaks, decided as Gatekeeper does. `strongroom scan gator` asks a real one. */
function brokenRules(object: Block): readonly string[] {
  return constraints
    .filter(({ kind, spec }) => {
      if (!spec.match.kinds.some(({ kinds }) => kinds.includes(String(object['kind'])))) return false;
      // biome-ignore lint/suspicious/noExplicitAny: the template is data of Gatekeeper.
      const template: any = templates.find((one: any) => one.spec.crd.spec.names.kind === kind);
      const { variables = [], validations } = template.spec.targets[0].code[0].source;
      const given: Block = { params: spec.parameters };
      const all = Object.fromEntries(
        variables.map(({ name, expression }: { name: string; expression: string }) => [
          name,
          cel.evaluate(expression, { object, variables: given }),
        ]),
      );
      return cel.evaluate(validations[0].expression, { object, variables: { ...given, ...all } }) !== true;
    })
    .map(({ kind }) => kind);
}

test.each(admissionRules.map(({ kind }) => kind))('%s refuses its bad examples, and no other rule does', (kind) => {
  const examples = refusedObjects[kind] ?? [];
  expect(examples).not.toEqual([]);
  for (const example of examples) expect(brokenRules(example)).toEqual([kind]);
});

test.each(admittedObjects)('no rule refuses $kind $metadata.name', (object) => {
  expect(brokenRules(object)).toEqual([]);
});

test("images of the account's registry are approved", () => {
  const [pod] = admittedObjects;
  const image = `111122223333.dkr.ecr.ap-southeast-1.amazonaws.com/shop/app@sha256:${'ab'.repeat(32)}`;
  const own = JSON.parse(JSON.stringify(pod), (name, value) => (name === 'image' ? image : value));
  expect(brokenRules(own)).toEqual([]);
});

test('docs/guides/admission.md has a row for every rule, and no others', () => {
  const rows = admissionRules.map(({ kind, fix, atMost = 'deny' }) => `| \`${kind}\` | ${fix} | \`${atMost}\` |`);
  expect(readFileSync('docs/guides/admission.md', 'utf8').match(/^\| `K8s.* \|$/gm)).toEqual(rows);
});

/** As the API calls the fields of a pod: `init_container` are `initContainers`. */
function camelCase(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(camelCase);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => [
      name.replace(/(?<=container|volume)$/, 's').replace(/_(.)/g, (_, letter) => letter.toUpperCase()),
      camelCase(inner),
    ]),
  );
}

const jobs = synthesizeAll()
  .stacks.filter(({ environment }) => environment.name === 'prod')
  .flatMap((stack) => [...stack.resources('kubernetes_cron_job_v1'), ...stack.resources('kubernetes_job_v1')]);

test.each(jobs)('the pods of $address follow every rule that is enforced', ({ config }) => {
  // biome-ignore lint/suspicious/noExplicitAny: the fields depend on the kind.
  const spec: any = camelCase(config['spec']);
  const { template } = spec.jobTemplate?.spec ?? spec;
  expect(brokenRules({ kind: 'Pod', ...template })).toEqual(['K8sImageDigests']);
});
