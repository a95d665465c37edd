import { startMoto } from '../../region/moto';
import type { Child } from '../../toolkit/clients/process';
import type { Tool } from '../../toolkit/toolchain/tool';
import { freePort } from './port';

/** An emulated AWS account. moto keeps it in memory. */
export class Moto {
  private constructor(
    readonly url: string,
    private readonly child: Child,
  ) {}

  static async start(tool: Tool, account: string, logFile: string): Promise<Moto> {
    const port = await freePort();
    const child = startMoto({ command: tool.command, account, address: '127.0.0.1', port, logFile });
    const url = `http://127.0.0.1:${port}`;
    await child.untilReady(async () => (await fetch(`${url}/moto-api/`)).ok, 60);
    return new Moto(url, child);
  }

  stop(): Promise<void> {
    return this.child.stop();
  }
}

/** Variables that point clients of AWS to an emulator, which accepts any key. */
export function awsVariables(url: string): Readonly<Record<string, string>> {
  return {
    AWS_ENDPOINT_URL: url,
    AWS_ACCESS_KEY_ID: 'emulated',
    AWS_SECRET_ACCESS_KEY: 'emulated',
    AWS_EC2_METADATA_DISABLED: 'true',
  };
}

/**
 * Variables with which the AWS provider reaches S3 Control in moto, for the tags of buckets. It puts the account before the host name of
 * that service, and no resolver knows such a name. So moto is also the proxy for it.
 */
export function s3ControlVariables(url: string): Readonly<Record<string, string>> {
  return { AWS_ENDPOINT_URL_S3_CONTROL: 'http://s3-control.test', HTTP_PROXY: url, NO_PROXY: '127.0.0.1,localhost' };
}

/** Points the clients of AWS in this process to an emulator, and hides the user's own login from them. */
export function useAws(url: string): void {
  for (const name of Object.keys(process.env)) if (/^AWS_(?!SDK_JS_)/.test(name)) delete process.env[name];
  Object.assign(process.env, awsVariables(url));
}
