import { preflight } from '../../toolkit/deploy/preflight/preflight';
import { environmentContext } from '../context';
import { printReport, type ReportOptions } from '../operate/check-report';

export async function preflightCommand(name: string, options: ReportOptions): Promise<void> {
  printReport(await preflight(environmentContext(name)), options);
}
