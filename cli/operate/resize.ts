import { resize } from '../../toolkit/operate/resize/resize';
import { environmentContext } from '../context';
import { colour } from '../terminal/colour';

interface Options {
  readonly dryRun?: boolean;
  readonly yes?: boolean;
  readonly limit: string;
}

export async function resizeCommand(name: string, { limit, ...options }: Options): Promise<void> {
  const { outcome } = await resize(environmentContext(name), { ...options, timeoutSeconds: Number(limit) });
  if (outcome === 'unchanged') console.log('All pods are ready, and there is nothing to resize.');
  if (outcome === 'resized') {
    console.log(
      colour.green(`Vault is resized. Apply the change, if you have not yet, and then run npx strongroom roll ${name}`),
    );
  }
}
