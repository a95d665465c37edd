import type { Caller } from '../toolkit/context';
import { Identity } from '../toolkit/identity';
import { terminal } from './terminal/terminal';

/** The person or job that started this process: the logins in its variables, and its terminal. */
export function caller(): Caller {
  // Suppresses the SDK's warning about the Node.js versions of its next releases. Our SDK version is pinned.
  process.env['AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED'] = 'true';
  return { identity: new Identity(process.env), io: terminal };
}
