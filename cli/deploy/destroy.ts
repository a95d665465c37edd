import { environmentNamed } from '../../synth/synthesize';
import { type DestroyOptions, destroy } from '../../toolkit/deploy/destroy/destroy';
import { type DestroyStackResult, destroyStack } from '../../toolkit/deploy/destroy/destroy-stack';
import { day } from '../../toolkit/deploy/destroy/kept';
import { environmentContext, projectContext } from '../context';

const outcomes = { destroyed: 'is destroyed.', 'not deployed': 'is not deployed. There is nothing to destroy.' };

export async function destroyCommand(name: string, options: DestroyOptions): Promise<void> {
  const context = projectContext();
  const environment = environmentNamed(context.project.environments, name);
  const result = await destroy({ ...context, environment }, options);
  console.log(
    result.outcome === 'locked'
      ? `'${name}' is destroyed, except for what is locked. To delete the rest, run this again after ${day(result.lockedUntil)}.`
      : `'${name}' ${outcomes[result.outcome]}`,
  );
}

export async function destroyStackCommand(name: string, part: string, options: DestroyOptions): Promise<void> {
  const result = await destroyStack(environmentContext(name), { ...options, part });
  console.log(`${result.stack} ${outcomes[result.outcome]} ${nextStep(result)}`.trim());
}

function nextStep({ stack, isDeclared, isRecorded }: DestroyStackResult): string {
  const check = `npx strongroom check --write${isRecorded ? ` --approve ${stack}` : ''}`;
  if (isDeclared) return `The next apply creates it again, unless you remove it from the program and run: ${check}`;
  return isRecorded ? `Now approve its removal: ${check}` : '';
}
