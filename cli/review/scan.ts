import { type ScanOptions, scan } from '../../toolkit/review/scan/scan';
import { counted } from '../../toolkit/text';
import { projectContext } from '../context';

export async function scanCommand(names: readonly string[], options: ScanOptions): Promise<void> {
  const { failed, skipped } = await scan(projectContext(), { ...options, names });
  if (skipped.length > 0) console.log(`${counted(skipped.length, 'scan')} left out. Install what is missing.`);
  if (failed.length > 0) process.exitCode = 1;
  else if (skipped.length > 0) process.exitCode = 3;
}
