import { vaultResources } from '../../../constructs/vault/internal/kinds/lookup';
import type { SynthesizedElement } from '../../../synth/synthesized-stack';
import { isLiteral, type Leaf, leaves } from '../../../synth/terraform-json';
import type { Finding, Guardrail } from '../guardrail';
import { secretsAmong } from './chart-secrets';
import { settings } from './helm-values';
import { platformReleases } from './platform-charts';
import { secretArguments, secretData, secretName, secretResources } from './secret-arguments';
import { throwAwayPasswords } from './throw-away-passwords';

export const secretsInState: Guardrail = {
  id: 'SR-SECRET-01',
  title: 'The program writes no secret into a state or a plan, except the first password of Redis',
  why: 'Terraform stores both in clear text, and everyone who can plan can read them.',
  check: (stack) => {
    const thrownAway = throwAwayPasswords(stack);
    const releases = new Map(platformReleases(stack).map(({ at, values }) => [at, values]));
    return [
      ...stack
        .allResources()
        .flatMap((at) =>
          releases.has(at) ? ofRelease(at, releases.get(at)!) : ofResource(at, thrownAway.arguments.get(at)),
        ),
      ...stack
        .allData()
        .filter(({ type }) => secretData.test(type))
        .map((at) => ({
          at,
          fix: 'Read it with an ephemeral block, because Terraform stores the result of a data source in state.',
        })),
      ...stack.variables
        .filter(({ config }) => config['sensitive'] === true && config['ephemeral'] !== true)
        .filter(({ type }) => !thrownAway.variables.has(type))
        .map((at) => ({ at, fix: 'Set ephemeral to true for the variable.' })),
      ...stack.providers.flatMap((at) =>
        leaves(at.config)
          .filter((leaf) => isSecret(leaf) && !String(leaf.value).startsWith('${var.'))
          .map(({ path }) => ({
            at,
            fix: `Read ${path} from an ephemeral block, or from an environment variable.`,
          })),
      ),
    ];
  },
};

/** A release of one of the platform's charts. */
function ofRelease(at: SynthesizedElement, values: readonly Leaf[]): readonly Finding[] {
  const known = secretArguments[at.type]!.filter((name) => at.config[name] !== undefined);
  // The whole text of the values would be a second finding for the same secret.
  const named = settings(at)
    .filter((leaf) => leaf.name !== 'values' && isSecret(leaf))
    .map(({ path }) => path);
  return [...new Set([...known, ...named, ...secretsAmong(values)])].map((path) => ({
    at,
    fix: `Remove ${path} from the Helm values. Put the secret into a Kubernetes Secret, and give the chart its name.`,
  }));
}

function ofResource(at: SynthesizedElement, thrownAway?: string): readonly Finding[] {
  const described = vaultResources.get(at.type);
  if (described?.storesSecret || secretResources.has(at.type)) {
    return [
      {
        at,
        fix: 'Remove the resource. Let the application request the secret from Vault, because Terraform would store it in state.',
      },
    ];
  }
  if (at.type === 'vault_generic_endpoint') return isPlainEndpoint(at) ? [] : [{ at, fix: plainEndpoint }];
  const made = Object.entries(described?.storesSecretUnless ?? {})
    .filter(([name, safe]) => !safe.includes(String(at.config[name])))
    .map(([name, safe]) => ({ at, fix: `Set ${name} to ${safe.map((value) => `'${value}'`).join(' or ')}.` }));
  const known = (described?.secretArguments ?? secretArguments[at.type] ?? []).filter(
    (name) => at.config[name] !== undefined,
  );
  const isWriteOnly = ({ path, value }: Leaf) => described?.writeOnlyArguments?.includes(path) && !isLiteral(value);
  const named = settings(at).filter((leaf) => isSecret(leaf) && leaf.path !== thrownAway && !isWriteOnly(leaf));
  const given = [...new Set([...known, ...named.map(({ path }) => path)])].map((argument) => ({
    at,
    fix: `Replace ${argument} with its write-only argument (…_wo), or let Vault or 'strongroom seed' generate the value.`,
  }));
  return [...made, ...given];
}

/** Whether the name of a setting suggests a secret. Values from ephemeral blocks are safe, because Terraform does not store them. */
function isSecret({ path, name, value }: Leaf): boolean {
  if (typeof value !== 'string' || value === '' || value.startsWith('${ephemeral.')) return false;
  // A URL can contain a password, but {{password}} is a placeholder that Vault replaces.
  const isInAddress = value.includes('://') && /:\/\/[^/\s{]*:[^@\s{]+@/.test(value);
  return isInAddress || secretName.test(name) || (path.includes('.stringData.') && !certificates.test(value));
}

/** They are public. Some operators read a CA from a Secret only. */
const certificates = /^(\s*-----BEGIN CERTIFICATE-----[A-Za-z\d+/=\s]+-----END CERTIFICATE-----)+\s*$/;

const plainEndpoint =
  'Use a specific resource of the Vault provider. Otherwise, write dataJson as JSON without secrets or expressions, and remove writeFields.';

/** Terraform stores everything that a `vault_generic_endpoint` sends, and every field in `write_fields`. */
function isPlainEndpoint({ config, written = config }: SynthesizedElement): boolean {
  const data = written['data_json'];
  if (!isLiteral(data) || config['write_fields'] !== undefined) return false;
  try {
    return !leaves(JSON.parse(data)).some(isSecret);
  } catch {
    return false;
  }
}
