import { roll } from '../../toolkit/operate/roll/roll';
import { counted } from '../../toolkit/text';
import { environmentContext } from '../context';
import { colour } from '../terminal/colour';

interface Options {
  readonly dryRun?: boolean;
  readonly limit: string;
}

const upToDate = 'All nodes run the deployed version and configuration.';

export async function rollCommand(name: string, { limit, ...options }: Options): Promise<void> {
  const result = await roll(environmentContext(name), { ...options, timeoutSeconds: Number(limit) });
  if (result.outcome === 'planned') {
    const { pending, leader, failureTolerance } = result;
    console.log(pending.length > 0 ? `Would restart ${pending.join(', ')}, in this order.` : upToDate);
    console.log(`${leader} is the leader. ${counted(failureTolerance, 'node')} can fail.`);
  } else {
    console.log(result.restarted.length > 0 ? colour.green(`Restarted ${result.restarted.join(', ')}.`) : upToDate);
  }
}
