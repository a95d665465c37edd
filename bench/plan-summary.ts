import { terminalText } from '../cli/review/plan-text';
import { runProgram } from '../synth/run-program';
import { synthesize } from '../synth/synthesize';
import { SynthesizedStack } from '../synth/synthesized-stack';
import type { Block } from '../synth/terraform-json';
import { comment } from '../toolkit/review/plan/comment';
import { review } from '../toolkit/review/plan/review';
import { synthesizedPlan } from '../toolkit/review/plan/synthesized-plan';

/** Summarizes plans of all stacks of all environments, in which every resource changes. */
runProgram(() => {
  const { stacks } = synthesize();
  const plans = new Map(stacks.map((stack) => [stack.name, { plan: synthesizedPlan(stack, changed(stack)) }] as const));
  const started = process.cpuUsage();
  const reviewed = review(stacks, plans);
  const texts = [terminalText(reviewed), comment(reviewed)];
  const seconds = process.cpuUsage(started).user / 1e6;
  const resources = reviewed.stacks.flatMap(({ changes }) => changes).length;
  console.log(
    `Summary of ${plans.size} plans with ${resources} changed resources: ${seconds.toFixed(2)} s of CPU time`,
  );
  console.log(`The comment has ${Buffer.byteLength(texts[1]!)} bytes.`);
});

/** The stack with a change of every resource. Its access stays as it is. */
function changed(stack: SynthesizedStack): SynthesizedStack {
  const resource = Object.entries((stack.json['resource'] ?? {}) as Readonly<Record<string, Block>>).map(
    ([type, byId]) => [
      type,
      Object.fromEntries(Object.entries(byId).map(([id, config]) => [id, { ...(config as Block), tags: 'changed' }])),
    ],
  );
  return new SynthesizedStack(stack, { ...stack.json, resource: Object.fromEntries(resource) });
}
