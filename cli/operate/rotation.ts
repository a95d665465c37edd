import { rotation } from '../../toolkit/operate/secrets/rotation';
import { environmentContext } from '../context';
import { printOutcomes } from './secret-outcomes';

export async function rotationCommand(name: string, { json }: { readonly json?: boolean }): Promise<void> {
  const { outcomes } = await rotation(environmentContext(name));
  printOutcomes(outcomes, json, { class: 'class', age: 'ageDays', max: 'limitDays' });
}
