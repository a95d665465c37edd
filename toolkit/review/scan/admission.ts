import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { admittedObjects, approvedFolder, refusedObjects } from '../../../checks/scans/admission-examples';
import { UserError } from '../../../constructs/user-error';
import { customResources } from '../../../synth/custom-resources';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import type { Block } from '../../../synth/terraform-json';
import type { Status } from '../../io';
import { logFolderOf } from '../../paths';
import { LeftOut } from '../../steps';
import { podsOfCharts } from './chart-pods';
import { findGator } from './scanners';
import type { Written } from './written';

interface Violation {
  readonly msg: string;
  readonly constraint: { readonly kind: string; readonly spec: { readonly enforcementAction: string } };
  readonly violatingObject: { readonly metadata: { readonly name: string } };
}

/** Has Gatekeeper decide about the examples of all rules, as it would in each environment. */
export async function checkRules({ stacks }: Written, say: Status): Promise<string> {
  const decide = await gatekeeper(say);
  const expected = [
    ...Object.entries(refusedObjects).flatMap(([kind, objects]) => objects.map((object) => [object, [kind]] as const)),
    ...admittedObjects.map((object) => [object, []] as const),
  ];
  const objects = expected.map(([object]) => object);
  for (const stack of stacks.filter(hasRules)) {
    say(stack.name);
    const [, approved] = /"allowedImages":\["(.+?)\/\*"/.exec(JSON.stringify(customResources([stack])))!;
    const violations = decide(stack, JSON.parse(JSON.stringify(objects).replaceAll(approvedFolder, approved!)));
    const wrong = expected.flatMap(([object, kinds]) => {
      const { name } = object['metadata'] as { readonly name: string };
      const broken = violations.filter(({ violatingObject }) => violatingObject.metadata.name === name);
      if (isDeepStrictEqual(broken.map(({ constraint }) => constraint.kind).sort(), [...kinds].sort())) return [];
      return `${stack.name}: ${name}: ${broken.map(({ msg }) => msg).join(' ') || 'admitted'}`;
    });
    if (wrong.length > 0) throw new UserError(wrong.join('\n'));
  }
  return `${objects.length} examples`;
}

/** Has Gatekeeper decide about the pods of all charts, as it would in each environment. */
export async function checkPods({ context, stacks }: Written, say: Status): Promise<string> {
  const decide = await gatekeeper(say);
  const folder = mkdtempSync(join(tmpdir(), 'strongroom-charts-'));
  try {
    let count = 0;
    for (const admission of stacks.filter(hasRules)) {
      const { environment } = admission;
      say(environment.name);
      const own = stacks.filter((stack) => stack.environment.name === environment.name);
      const pods = await podsOfCharts(own, join(folder, environment.name), logFolderOf(context.project));
      const refused = decide(admission, pods).filter(({ constraint }) => constraint.spec.enforcementAction === 'deny');
      const texts = refused.map((one) => `${environment.name}: ${one.violatingObject.metadata.name}: ${one.msg}`);
      if (texts.length > 0) throw new UserError(texts.join('\n'));
      count += pods.length;
    }
    return `${count} pods`;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function hasRules(stack: SynthesizedStack): boolean {
  return customResources([stack]).some(({ kind }) => kind === 'ConstraintTemplate');
}

/** Returns a function that decides about objects with the rules in a stack. */
async function gatekeeper(say: Status) {
  const gator = await findGator(say);
  if ('sentence' in gator) throw new LeftOut(gator.sentence);
  return (rules: SynthesizedStack, objects: readonly Block[]): readonly Violation[] => {
    const input = [...customResources([rules]), ...objects].map((object) => JSON.stringify(object)).join('\n---\n');
    const { stdout, stderr } = spawnSync(gator.command[0], ['test', '--output=json'], { input, encoding: 'utf8' });
    if (!stdout.startsWith('[')) throw new UserError(stderr);
    return JSON.parse(stdout);
  };
}
