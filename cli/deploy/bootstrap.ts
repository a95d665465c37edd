import { bootstrap } from '../../toolkit/deploy/bootstrap/bootstrap';
import { environmentContext } from '../context';

interface Options {
  readonly plan?: boolean;
  readonly yes?: boolean;
  readonly json?: boolean;
}

export async function bootstrapCommand(name: string, { json, ...options }: Options): Promise<void> {
  const context = environmentContext(name);
  // The JSON has the plan, and must be alone on standard output.
  const io = json ? { ...context.io, print: () => {} } : context.io;
  const { outcome, changes, stateUrl: state, stateInBucket } = await bootstrap({ ...context, io }, options);
  if (json) console.log(JSON.stringify({ changes, state, stateInBucket, applied: !options.plan }, null, 2));
  else if (outcome === 'unchanged') console.log('Nothing to do.');
  else if (outcome === 'applied') console.log(`'${name}' is bootstrapped. Its state is in ${state}.`);
}
