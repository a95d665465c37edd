import { Construct } from 'constructs';
import { Duration, type Stage, TransitEngine, type TransitKey } from 'strongroom';
import { named } from './applications';

/** All keys are of the class `critical`. Vault rotates them every 30 days. */
const rotation = Duration.hours(720);

export interface KeysProps {
  readonly stages: readonly Stage[];
}

/** Keys of the applications of each stage, for encryption, signatures and key wrapping. They never leave Vault. */
export class Keys extends Construct {
  private readonly byName = new Map<string, TransitKey>();

  constructor(scope: Construct, id: string, { stages }: KeysProps) {
    super(scope, id);
    const transit = new TransitEngine(this, 'transit', { path: 'smart-dairy/transit' });
    for (const stage of stages) {
      for (const [name, type] of [
        ['app-data', 'aes256-gcm96'],
        // RS256. Old versions keep verifying, which is longer than the hour that a JWT is valid.
        ['jwt-signing', 'rsa-2048'],
        ['key-wrapping', 'rsa-4096'],
      ] as const) {
        this.byName.set(named(name, stage), transit.key(named(name, stage), { type, rotation }));
      }
    }
  }

  key(name: 'app-data' | 'jwt-signing' | 'key-wrapping', stage: Stage): TransitKey {
    return this.byName.get(named(name, stage))!;
  }
}
