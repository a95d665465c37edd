import { doctor } from '../../toolkit/operate/doctor/doctor';
import { environmentContext } from '../context';
import { printReport, type ReportOptions } from './check-report';

export async function doctorCommand(name: string, options: ReportOptions): Promise<void> {
  printReport(await doctor(environmentContext(name)), options);
}
