import { GenericEndpoint } from '@cdktf/provider-vault/lib/generic-endpoint';
import { Construct } from 'constructs';
import { z } from 'zod';
import { Delivery, type DeliveryProps, type Source } from '../../delivery/delivery';
import type { SecretStore } from '../../delivery/external-secrets';
import { secretSuffix, text } from '../../formats';
import { checkProps, type PropSchemas } from '../../props';
import { UserError } from '../../user-error';
import type { Capability } from '../acl/policy-document';
import { newName } from '../arguments';
import { Duration } from '../duration';
import { duration, vaultPath } from '../formats';
import type { Grant } from '../grant';
import { grant, type Principal } from '../principal';
import { type Stage, stages } from '../stage';
import type { Workload } from '../workload';
import { type KvField, type KvFields, parseField, printFields } from './kv-field';
import { anyLabelName, isLabel, LONGEST_LABEL, label } from './kv-labels';

/** Longest rotation of each class. */
const OLDEST = {
  critical: Duration.days(30),
  high: Duration.days(90),
  medium: Duration.days(180),
  low: Duration.days(365),
} as const;
type Class = keyof typeof OLDEST;

export interface KvSecretProps<Fields extends KvFields = KvFields> {
  /** Fields of the secret, each with the source of its value: `asked`, `random(bytes)`, `text(value)` or `writtenAt`. */
  readonly fields: Fields;
  /** How much harm a leak does. It limits `rotation`: `critical` to 30 days, `high` to 90, `medium` to 180, and `low` to 365. @default - unclassified */
  readonly class?: Class;
  /** Age in whole days at which reports and alerts call a value overdue. @default - the limit of the class, or never */
  readonly rotation?: Duration;
  /**
   * Whether a job in the cluster writes new values when the rotation is due. It needs `rotation` or `class`, and no `asked` field. Only the
   * tenants of a project have that job. @default false
   */
  readonly autoRotate?: boolean;
  /** Stage of the application that uses the values. It becomes the label `stage`. @default - no label */
  readonly stage?: Stage;
  /**
   * Number of versions to keep, at least as many as the engine keeps. With `'unset'`, the metadata has no number, and the engine's number applies.
   *
   * @default - as many as the engine keeps
   */
  readonly maxVersions?: number | 'unset';
  /** Up to 60 more labels of the secret. The other props create `fields`, `class`, `rotation_days` and `stage`. @default - none */
  readonly customMetadata?: Readonly<Record<string, string>>;
}

const labelName = anyLabelName.refine((name) => !['fields', 'class', 'rotation_days', 'stage'].includes(name), {
  error: ({ input }) => `'${input}' follows from a prop. Set fields, class, rotation or stage instead.`,
});

/** The message does not show the value, because it may be a secret that somebody wrote here by mistake. */
const source = z.custom<KvField>(
  isSource,
  'is not the source of a value. Use asked, writtenAt, random(64) or text(value).',
);

function isSource(value: unknown): boolean {
  try {
    return typeof value === 'string' && parseField(value) === value;
  } catch {
    return false;
  }
}

const fields = z
  .record(text(/^[\w.-]+$/, 'the name of a field. Use letters, digits, . _ or -.'), source)
  .refine((given) => Object.keys(given).length > 0, 'has no field. Name at least one that readers can rely on.')
  .refine((given) => Buffer.byteLength(printFields(given)) <= LONGEST_LABEL, {
    abort: true,
    error: `needs more than the ${LONGEST_LABEL} bytes that Vault stores in a label. Create two secrets.`,
  })
  .refine(
    (given) => Object.keys(given).length === 0 || isLabel(printFields(given)),
    'has a text with a character that is not printable. Remove it.',
  )
  .superRefine((given, context) => {
    for (const [name, from] of Object.entries(given)) {
      if (!from.startsWith('text:') || !secretSuffix.test(name)) continue;
      const message = 'would be visible in code, plans and state. Use asked or random(64).';
      context.addIssue({ code: 'custom', path: [name], message });
    }
  });

const schema = z
  .strictObject({
    fields,
    class: z.enum(Object.keys(OLDEST) as Class[]).exactOptional(),
    rotation: duration
      .refine((value) => Number.isInteger(daysOf(value)), {
        error: ({ input }) => `${input} is not a number of whole days, which reports need. Use Duration.days(30).`,
      })
      .exactOptional(),
    autoRotate: z.boolean().exactOptional(),
    stage: z.enum(stages).exactOptional(),
    // Vault keeps only the lowest 32 bits.
    maxVersions: z.union([z.literal('unset'), z.int().min(1).max(0xffff_ffff)]).exactOptional(),
    customMetadata: z
      .record(labelName, label)
      .refine((labels) => Object.keys(labels).length <= 60, 'has more labels than Vault stores. Use at most 60.')
      .exactOptional(),
  } satisfies PropSchemas<KvSecretProps>)
  .refine((props) => !props.autoRotate || props.rotation !== undefined || props.class !== undefined, {
    path: ['autoRotate'],
    error: 'has no effect, because the secret is never due. Set rotation or class.',
  })
  .refine((props) => !props.autoRotate || !Object.values(props.fields).includes('asked'), {
    path: ['autoRotate'],
    error: 'is not possible with a field that a person enters. Move that field to another secret.',
  })
  .superRefine(({ class: name, rotation }, { addIssue }) => {
    if (!name || !rotation || rotation.toSeconds() <= OLDEST[name].toSeconds()) return;
    const message = `${rotation} is longer than the class '${name}' allows, ${OLDEST[name]}. Rotate sooner, or lower the class.`;
    addIssue({ code: 'custom', path: ['rotation'], message });
  });

/** The engine adds these segments itself. */
const secretPath = vaultPath.refine((path) => !/^(data|metadata|delete|undelete|destroy|subkeys)\//.test(path), {
  error: ({ input }) => `'${input}' begins as a path of the API does. Leave out ${String(input).split('/', 1)}/.`,
});

/** What a secret needs from its `KvEngine`. */
interface EngineOfSecret extends Construct {
  readonly path: string;
  readonly maxVersions: number;
}

/**
 * A secret, declared without its values. Create one with {@link KvEngine.secret}. Grants, delivery, reports and `strongroom seed` refer to the
 * declaration instead of a path.
 *
 * Terraform writes the metadata of the secret, with the same information. Because the metadata exists before any value, writing the first
 * version takes the capability `update`, as for all later versions.
 *
 * @example
 * const stripe = kv.secret('stripe', { fields: { api_key: asked }, class: 'high' });
 * stripe.deliver(workload, { as: 'stripe', onChange: 'restart' });
 * stripe.grantRotate(principal);
 */
export class KvSecret<Fields extends KvFields = KvFields> extends Construct {
  readonly fields: Fields;
  readonly rotation: Duration | undefined;
  readonly autoRotate: boolean;
  readonly metadataPath: string;

  constructor(
    private readonly engine: EngineOfSecret,
    private readonly path: string,
    props: KvSecretProps<Fields>,
  ) {
    super(engine, newName(engine, path, secretPath));
    checkProps(this, schema, props);
    const { maxVersions = engine.maxVersions } = props;
    if (maxVersions !== 'unset' && maxVersions < engine.maxVersions) {
      throw new UserError(
        `${this.node.path}: maxVersions: ${maxVersions} has no effect, because the engine keeps ${engine.maxVersions} of each secret. ` +
          'Use a higher number, or lower that of the engine.',
      );
    }
    this.fields = props.fields;
    this.autoRotate = props.autoRotate ?? false;
    this.metadataPath = `${engine.path}/metadata/${path}`;
    this.rotation = props.rotation ?? (props.class && OLDEST[props.class]);

    new GenericEndpoint(this, 'Metadata', {
      path: this.metadataPath,
      dataJson: JSON.stringify({
        max_versions: maxVersions === 'unset' ? 0 : maxVersions,
        custom_metadata: {
          fields: printFields(props.fields),
          ...(props.class && { class: props.class }),
          ...(this.rotation && { rotation_days: String(daysOf(this.rotation)) }),
          ...(props.stage && { stage: props.stage }),
          ...props.customMetadata,
        },
      }),
      // A DELETE would destroy every version of the secret.
      disableDelete: true,
      // Vault's answer also has the versions and their times.
      ignoreAbsentFields: true,
    });
  }

  /** Delivers the values to the pods of `workload`, and keeps them up to date. Grants it `data/` read, because Vault is read with its login. */
  deliver(
    workload: Workload,
    props: DeliveryProps<keyof Fields & string, 'operator' | 'agent' | 'csi' | SecretStore>,
  ): void {
    this.grantRead(workload);
    new Delivery(workload, this.source, props);
  }

  /** Mount, path and fields of the secret, for {@link platformSecret}. */
  get source(): Source {
    return { kind: 'kv', mount: this.engine.path, path: this.path, fields: Object.keys(this.fields) };
  }

  /** Lets `principal` read the values of all versions: `data/` read. */
  grantRead(principal: Principal): Grant {
    return this.grant(principal, 'data', 'read');
  }

  /** Lets `principal` read versions, their times and the labels, but no values: `metadata/` read. */
  grantReadMetadata(principal: Principal): Grant {
    return this.grant(principal, 'metadata', 'read');
  }

  /** Lets `principal` write new versions, even if the metadata was deleted: `data/` create and update. */
  grantWrite(principal: Principal): Grant {
    return this.grant(principal, 'data', 'create', 'update');
  }

  /** Lets `principal` replace the values, and restore old versions: `data/` read and update, and `subkeys/` read. */
  grantRotate(principal: Principal): Grant {
    this.grant(principal, 'subkeys', 'read');
    return this.grant(principal, 'data', 'read', 'update');
  }

  /** Lets `principal` destroy versions permanently: `destroy/` update. */
  grantDestroy(principal: Principal): Grant {
    return this.grant(principal, 'destroy', 'update');
  }

  private grant(
    principal: Principal,
    kind: 'data' | 'metadata' | 'subkeys' | 'destroy',
    ...capabilities: readonly Capability[]
  ): Grant {
    return grant(this, principal, `${this.engine.path}/${kind}/${this.path}`, ...capabilities);
  }
}

function daysOf(value: Duration): number {
  return value.toSeconds() / 86_400;
}
