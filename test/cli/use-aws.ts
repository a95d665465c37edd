import { restoreAfterEach } from '../conditions';
import { awsVariables } from '../servers/moto';

/** Sends the requests of AWS clients to a stub, in every test of a file. */
export function useAws(url: () => string): void {
  restoreAfterEach();
  beforeEach(() => {
    for (const [name, value] of Object.entries(awsVariables(url()))) process.env[name] = value;
  });
}
