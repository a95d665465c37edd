import { providers } from '../../config/versions';
import { UserError } from '../../constructs/user-error';
import { vaultAddressVariable } from '../../stacks/names';
import { checksumsFile } from '../../synth/provider-checksums';
import { registries, type TerraformProgram } from '../../synth/terraform-program';
import { withoutControls } from '../control-characters';

/** A command of Terraform that has failed. */
export interface FailedRun {
  readonly program: TerraformProgram;
  /** For example `plan`. */
  readonly command: string;
  readonly stack: { readonly name: string; readonly directory: string };
  readonly exitCode: number;
  /** Everything that it printed. It can have the values of a plan. */
  readonly output: string;
  /** The part of the output that it printed to standard error. */
  readonly errors: string;
  readonly env: NodeJS.ProcessEnv;
  readonly logFile: string;
}

/** Errors that are shown. The log has the rest. */
const SHOWN = 5;

/** The way out by Terraform's error, whose line breaks are spaces here. No way out quotes the error. */
const waysOut: readonly (readonly [RegExp, string])[] = [
  [
    /No valid credential sources|failed to get shared config profile/i,
    'The login to AWS is missing. Set AWS_PROFILE to a profile that is logged in. OpenTofu and older versions of Terraform cannot read ' +
      'the login of aws login. For them, use a second profile with credential_process = aws configure export-credentials --profile <first profile> --format process',
  ],
  [
    /ExpiredToken|InvalidClientTokenId|InvalidAccessKeyId|SignatureDoesNotMatch|refresh cached SSO token/,
    'The login to AWS has expired or is not valid. Log in again.',
  ],
  [
    /no vault token (set|found)|missing client token/i,
    'The login to Vault is missing. Log in, and put the token into VAULT_TOKEN.',
  ],
  [
    /invalid token|auth\/token\/(lookup-self|create)\b.{0,40}Code: 403/,
    'The login to Vault has expired or is not valid. Log in again, and put the token into VAULT_TOKEN.',
  ],
  [
    /(Error: |: )Unauthorized\b|the server has asked for the client to provide credentials/,
    'The login to Kubernetes was refused. Terraform logs in with your AWS role: use one that has an access entry of the cluster.',
  ],
  [
    /(doesn't|does not) match any of the checksums/,
    `A provider differs from its checksums in ${checksumsFile}. If you trust its source, or the file lacks your platform, run npx strongroom providers lock.`,
  ],
];

/** Returns the missing login, or another known cause, as a sentence that has nothing of the output. */
export function wayOutOf(output: string): string | undefined {
  const text = fromFirstError(output).replace(/\s+/g, ' ');
  return waysOut.find(([pattern]) => pattern.test(text))?.[1];
}

/** Returns an error with Terraform's own errors and the way out. Its `cause` is the whole output, which is not for the screen. */
export function failureOf(run: FailedRun): UserError {
  const message = withoutSecrets(lockedState(run) ?? otherProvider(run) ?? quoted(run), run.env);
  // Lists of tasks write to the terminal without the console, which would remove control characters.
  return new UserError(withoutControls(message), { cause: run.output });
}

function lockedState({ output, stack, program }: FailedRun): string | undefined {
  const [, id, who] = /Error acquiring the state lock[\s\S]*?\bID:\s+(\S+)[\s\S]*?\bWho:\s+(\S+)/.exec(output) ?? [];
  if (!id) return undefined;
  return (
    `${stack.name}: ${who} is working on it and has locked its state. Wait until that run has ended. If it was killed, run ` +
    `${program.command} -chdir=${stack.directory} force-unlock ${id}, then this command again.`
  );
}

function otherProvider({ output, command, stack, program }: FailedRun): string | undefined {
  const missing = /provider\s+(\S+)\s+was\s+not\s+found/.exec(output)?.[1];
  const isOursAt = (registry: string) =>
    Object.keys(providers).some((name) => missing === `${registry}/hashicorp/${name}`);
  if (command !== 'init' || !missing || isOursAt(program.registry)) return undefined;
  if (isOursAt(registries.OpenTofu)) {
    return `${stack.name}: OpenTofu wrote its state, and this is Terraform. Set TERRAFORM_BINARY_NAME=tofu.`;
  }
  return (
    `${stack.name}: its state needs the provider ${missing}, which no stack of this program uses. It was not installed. ` +
    'Find out who wrote it into the state before you apply anything.'
  );
}

/** Terraform replaces a resource whose creation was interrupted. CI cannot do that to one that holds data. */
function interrupted({ output, stack, program }: FailedRun): string | undefined {
  if (!/Instance cannot be destroyed|AccessDenied|UnauthorizedOperation/.test(fromFirstError(output))) return undefined;
  const addresses = Array.from(output.matchAll(/^ *# (aws_\w+\.[\w-]+) is tainted/gm), ([, address]) => address);
  if (addresses.length === 0) return undefined;
  return [
    'The creation of some resources was interrupted, so Terraform would replace them. To keep and complete them, run:',
    ...addresses.map((address) => `  ${program.command} -chdir=${stack.directory} untaint ${address}`),
  ].join('\n');
}

function quoted(run: FailedRun): string {
  const { program, command, stack, exitCode, output, errors, logFile } = run;
  const found = diagnostics(/^Error: /m.test(errors) ? errors : output);
  const more = found.length > SHOWN ? [`The log has ${found.length - SHOWN} more.`] : [];
  // After a crash. Only standard output has plans.
  const last = errors.trim().split('\n').slice(-20).join('\n');
  return [
    `${program.command} ${command} of ${stack.name} failed with ${exitCode} (${logFile}):`,
    ...(found.length > 0 ? [...found.slice(0, SHOWN), ...more] : [last]),
    wayOutOf(output) ?? interrupted(run),
  ]
    .filter(Boolean)
    .join('\n');
}

function fromFirstError(output: string): string {
  return /^Error: [\s\S]*/m.exec(output)?.[0] ?? '';
}

/** Each distinct error, without the excerpt of the configuration and the values of its expressions. */
function diagnostics(output: string): readonly string[] {
  const errors = fromFirstError(output)
    .split(/^(?=Error: |Warning: )/m)
    .filter((text) => text.startsWith('Error: '))
    .map((text) =>
      text
        .replace(/^ {2}on \S+ line \d+.*\n(?: *\d+:.*\n?| +[├│].*\n?)*/gm, '')
        .replace(/cty\.\w+Val\([\s\S]*?\)(?=, but now|\.?\s*\n\s*\n|\.?\s*$| does not| has | did not)/g, '(a value)')
        .replace(/\n\s*\n/g, '\n')
        .trim(),
    );
  return [...new Set(errors)];
}

/** A provider can quote a request, or the answer of a server. */
function withoutSecrets(text: string, env: NodeJS.ProcessEnv): string {
  const secrets = Object.entries(env)
    .filter(([name]) => /^TF_VAR_|TOKEN|SECRET|PASSWORD/.test(name) && !name.endsWith('_FILE'))
    .filter(([name]) => name !== `TF_VAR_${vaultAddressVariable}`)
    .flatMap(([, value = '']) => [value, JSON.stringify(value).slice(1, -1), encodeURIComponent(value)])
    // A shorter value would be found in ordinary words.
    .filter((value) => value.trim().length >= 4)
    .sort((a, b) => b.length - a.length)
    // Terraform wraps long lines at spaces.
    .map(
      (value) =>
        new RegExp(
          value
            .trim()
            .replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')
            .replace(/\s+/g, '\\s+'),
          'g',
        ),
    );
  const shapes = [
    /-----BEGIN [A-Z ]*PRIVATE KEY[\s\S]*?(?:-----END [A-Z ]+-----|$)/g,
    /\b(?:hv[sbr]\.|k8s-aws-v1\.|eyJ[\w-]+\.)[\w.-]{16,}/g,
    /(?<=:\/\/[^\s:/@]*:)[^\s@]+(?=@)/g,
  ];
  return [...secrets, ...shapes].reduce((rest, pattern) => rest.replace(pattern, '(hidden)'), text);
}
