import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { SynthesizedStack } from '../../../../synth/synthesized-stack';
import type { Block } from '../../../../synth/terraform-json';
import type { Plan } from '../../../../toolkit/clients/terraform';

/** A plan of the AWS provider for a stack of `dev`, without the resources that do not change. */
export function planOf(part: 'network' | 'seal'): Plan {
  return JSON.parse(readFileSync(join(__dirname, `plans/${part}.json`), 'utf8'));
}

export interface PlannedProps {
  readonly environment?: string;
  readonly dependencies?: readonly string[];
  /** Construct paths by address. */
  readonly paths?: Readonly<Record<string, string>>;
  readonly json?: Block;
}

/** A stack whose resources have these construct paths. */
export function stackNamed(
  part: string,
  { environment = 'dev', dependencies = [], paths = {}, json = {} }: PlannedProps = {},
) {
  const name = `${environment}-${part}`;
  const resource: Record<string, Block> = {};
  for (const [address, path] of Object.entries(paths)) {
    const [type = '', id = ''] = address.split('.');
    resource[type] = { ...resource[type], [id]: { '//': { metadata: { path: `${name}/${path}` } } } };
  }
  return new SynthesizedStack(
    {
      name,
      environment: { name: environment, account: '111122223333', disposable: false, production: false },
      dependencies: dependencies.map((one) => `${environment}-${one}`),
      directory: 'unused',
    },
    { resource, ...json },
  );
}
