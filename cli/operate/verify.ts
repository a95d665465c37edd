import { verify } from '../../toolkit/operate/verify/verify';
import { environmentContext } from '../context';
import { printReport, type ReportOptions } from './check-report';

export async function verifyCommand(name: string, options: ReportOptions): Promise<void> {
  const report = await verify(environmentContext(name));
  printReport(report, options);
  if (report.cleanUpError) throw report.cleanUpError;
}
