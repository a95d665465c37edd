import { type RotateOptions, rotate } from '../../toolkit/operate/secrets/rotate';
import { environmentContext } from '../context';
import { printOutcomes } from './secret-outcomes';

/** For a daily job: it fails while a secret is overdue that only a person can renew. */
export async function rotateCommand(name: string, flags: RotateOptions & { readonly json?: boolean }): Promise<void> {
  const { outcomes, needingPerson } = await rotate(environmentContext(name), flags);
  printOutcomes(outcomes, flags.json);
  if (needingPerson.length > 0) {
    console.error(`To enter new values: npx strongroom seed ${name} --secret <path> --replace`);
  }
}
