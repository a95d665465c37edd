import { TransitSecretBackendKey } from '@cdktf/provider-vault/lib/transit-secret-backend-key';
import type { ITerraformDependable } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import { checkProps, type PropSchemas } from '../../props';
import { UserError } from '../../user-error';
import { newName } from '../arguments';
import { Duration } from '../duration';
import { durationBetween } from '../formats';
import type { Grant } from '../grant';
import { grant, type Principal } from '../principal';

type Ability = 'encrypt' | 'sign';

/** What Vault can do with each type of key. It can compute HMACs with all. */
const ABILITIES = {
  'aes256-gcm96': ['encrypt'],
  'chacha20-poly1305': ['encrypt'],
  'ecdsa-p256': ['sign'],
  'ecdsa-p384': ['sign'],
  ed25519: ['sign'],
  'rsa-2048': ['encrypt', 'sign'],
  'rsa-3072': ['encrypt', 'sign'],
  'rsa-4096': ['encrypt', 'sign'],
} satisfies Readonly<Record<string, readonly Ability[]>>;
const types = Object.keys(ABILITIES) as (keyof typeof ABILITIES)[];

export interface TransitKeyProps {
  /** Algorithm. AES and ChaCha20 keys encrypt, ECDSA and Ed25519 keys sign, and RSA keys do both. */
  readonly type: keyof typeof ABILITIES;
  /** How often Vault creates a new version, 1 hour to 3650 days. Data of older versions stays readable. With `'manual'`, it creates one only on request. */
  readonly rotation: Duration | 'manual';
  /**
   * Oldest version that decrypts and verifies. Raise it once all data is rewrapped: nobody can read data of older versions.
   * The key must have this version, and a new key has only version 1. Set it for each environment separately.
   * @default 1
   */
  readonly minDecryptionVersion?: number;
}

const schema = z.strictObject({
  type: z.enum(types),
  rotation: z.union([z.literal('manual'), durationBetween(Duration.hours(1), Duration.days(3650))]),
  minDecryptionVersion: z.int().min(1).exactOptional(),
} satisfies PropSchemas<TransitKeyProps>);

/** What a key needs from its `TransitEngine`. */
interface EngineOfKey extends Construct {
  readonly path: string;
  readonly mount: ITerraformDependable;
}

/**
 * A key that encrypts or signs for clients. Nobody can export or delete it, because its data is lost without it. Create one with
 * {@link TransitEngine.key}.
 *
 * @example
 * const transit = new TransitEngine(scope, 'transit', { path: 'shop/transit' });
 * transit.key('cards', { type: 'aes256-gcm96', rotation: Duration.days(90) }).grantEncrypt(workload);
 */
export class TransitKey extends Construct {
  private readonly abilities: readonly Ability[];

  constructor(
    private readonly engine: EngineOfKey,
    private readonly name: string,
    props: TransitKeyProps,
  ) {
    super(engine, newName(engine, name));
    checkProps(this, schema, props);
    this.abilities = ABILITIES[props.type];
    const oldest = props.minDecryptionVersion ?? 1;
    new TransitSecretBackendKey(this, 'Resource', {
      backend: engine.path,
      name,
      type: props.type,
      autoRotatePeriod: props.rotation === 'manual' ? 0 : props.rotation.toSeconds(),
      minDecryptionVersion: oldest,
      // Only the newest version encrypts and signs.
      minEncryptionVersion: 0,
      exportable: false,
      allowPlaintextBackup: false,
      deletionAllowed: false,
      dependsOn: [engine.mount],
      lifecycle: {
        preventDestroy: true,
        // Fails the plan. Vault would refuse the value only during the apply.
        ...(oldest > 1 && {
          postcondition: [
            {
              condition: `\${self.latest_version >= ${oldest}}`,
              errorMessage: `minDecryptionVersion: the key '${name}' has no version ${oldest} yet. Lower the value, or rotate the key first.`,
            },
          ],
        }),
      },
    });
  }

  /** Lets `principal` encrypt: `encrypt/<key>` update. It does not grant `create`, with which a request would create a missing key. */
  grantEncrypt(principal: Principal): Grant {
    return this.grant(principal, 'encrypt', 'encrypt');
  }

  /** Lets `principal` decrypt: `decrypt/<key>` update. */
  grantDecrypt(principal: Principal): Grant {
    return this.grant(principal, 'decrypt', 'encrypt');
  }

  /** Lets `principal` re-encrypt ciphertexts with the newest version, without seeing the data: `rewrap/<key>` update. */
  grantRewrap(principal: Principal): Grant {
    return this.grant(principal, 'rewrap', 'encrypt');
  }

  /** Lets `principal` get new data keys, both in plaintext and encrypted with this key: `datakey/plaintext/<key>` update. */
  grantDataKey(principal: Principal): Grant {
    return this.grant(principal, 'datakey/plaintext', 'encrypt');
  }

  /** Lets `principal` sign: `sign/<key>` update. Clients name the hash algorithm in the body of the request, not in the path. */
  grantSign(principal: Principal): Grant {
    return this.grant(principal, 'sign', 'sign');
  }

  /** Lets `principal` verify signatures and HMACs: `verify/<key>` update. */
  grantVerify(principal: Principal): Grant {
    return this.grant(principal, 'verify');
  }

  /** Lets `principal` compute HMACs: `hmac/<key>` update. */
  grantHmac(principal: Principal): Grant {
    return this.grant(principal, 'hmac');
  }

  /** Lets `principal` read the public keys of all versions, to verify signatures without Vault: `keys/<key>` read. */
  grantReadPublicKey(principal: Principal): Grant {
    this.require('sign', 'publish a public key');
    return grant(this, principal, `${this.engine.path}/keys/${this.name}`, 'read');
  }

  /** Lets `principal` create a new version before the next rotation: `keys/<key>/rotate` update. */
  grantRotate(principal: Principal): Grant {
    return grant(this, principal, `${this.engine.path}/keys/${this.name}/rotate`, 'update');
  }

  private grant(principal: Principal, endpoint: string, needs?: Ability): Grant {
    if (needs) this.require(needs, endpoint);
    return grant(this, principal, `${this.engine.path}/${endpoint}/${this.name}`, 'update');
  }

  private require(ability: Ability, what: string): void {
    if (this.abilities.includes(ability)) return;
    const able = types.filter((type) => (ABILITIES[type] as readonly Ability[]).includes(ability));
    throw new UserError(
      `${this.node.path}: keys of this type cannot ${what}, only ${this.abilities.join(' and ')}. ` +
        `Use a key of another type: ${able.join(', ')}.`,
    );
  }
}
