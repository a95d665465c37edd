import { requireProjectRoot } from '../../synth/project-root';
import { type LockOptions, lockProviders } from '../../toolkit/project/providers-lock';
import { caller } from '../caller';

export async function lockCommand(options: Omit<LockOptions, 'root'>): Promise<void> {
  const { file } = await lockProviders(caller(), { ...options, root: requireProjectRoot() });
  console.log(`Wrote ${file}. Review and commit it.`);
}
