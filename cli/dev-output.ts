import { groupBy } from '../constructs/vault/acl/group-by';
import type { DevVault } from '../toolkit/dev/dev';
import type { LeftOut } from '../toolkit/dev/local/local-stacks';
import { outsideVault } from '../toolkit/dev/local/selection';
import type { Rehearsal } from '../toolkit/dev/rehearsal/rehearse';
import { declaredSecrets } from '../toolkit/operate/secrets/secrets';
import { counted, paragraph } from '../toolkit/text';
import { colour } from './terminal/colour';

export function leftOutLines(leftOut: readonly LeftOut[]): readonly string[] {
  if (leftOut.length === 0) return [];
  const groups = [...groupBy(leftOut, ({ reason }) => reason)].flatMap(([reason, items]) => {
    const names = [...groupBy(items, nameOf)].map(([name, { length }]) => (length > 1 ? `${name} (${length})` : name));
    return [`  ${reason}`, ...paragraph('    ', names.join(', ')).map((line) => colour.dim(line))];
  });
  return ['', colour.bold('Left out, because it'), ...groups];
}

/** Returns the type of a resource outside Vault, and the construct path of any other. */
function nameOf({ stack, path, address, reason }: LeftOut): string {
  if (reason === outsideVault) return address.replace(/\.[^.]+$/, '');
  return path === stack ? `${stack}/${address}` : path.replace(/\/Resource$/, '');
}

export function readyLines({ address, hasUi, stacks, actor, delivered, databases }: DevVault): readonly string[] {
  const resources = counted(stacks.flatMap((stack) => stack.allResources()).length, 'resource');
  const rows = {
    Address: address,
    UI: hasUi ? `${address}/ui` : "none in this build of Vault. For the UI, put HashiCorp's build on PATH",
    Policies: actor?.policies.join(', ') ?? 'root',
    Files: delivered.files.map((file) => `$STRONGROOM_SECRETS/${file}`).join('\n'),
    Variables: Object.keys(delivered.variables)
      .filter((name) => delivered.variables[name])
      .join(', '),
    Databases: Object.entries(databases)
      .map((entry) => entry.join('='))
      .join('\n'),
  };
  return [
    '',
    `${colour.bold('Vault is ready:')} ${resources}, and sample values in ${counted(declaredSecrets(stacks).length, 'secret')}`,
    ...Object.entries(rows).flatMap(([label, text]) => (text ? paragraph(`  ${label.padEnd(11)}`, text) : [])),
  ];
}

export function shellLines(vault: DevVault): readonly string[] {
  return [
    '',
    colour.bold('This shell is logged in. Try:'),
    `  ${firstCommand(vault)}`,
    ...(vault.hasUi ? [`  vault print token  ${colour.dim('# for the UI')}`] : []),
    `  exit               ${colour.dim('# deletes this Vault')}`,
  ];
}

export function nextLines(vault: DevVault): readonly string[] {
  const { environment, actor, workloads } = vault;
  const start = `  npx strongroom dev ${environment}`;
  return [
    '',
    'Without a terminal or a command, this Vault ends now. Try:',
    `${start}${actor ? ` --as ${actor.name}` : ''} -- ${firstCommand(vault)}`,
    ...(!actor && workloads[0] ? [`${start} --as ${workloads[0]} -- <your application>`] : []),
  ];
}

function firstCommand({ stacks, actor }: DevVault): string {
  const [secret] = declaredSecrets(stacks);
  if (actor) return 'vault token lookup';
  return secret ? `vault kv get ${secret.mount}/${secret.name}` : 'vault policy list';
}

export function rehearsalLines({ environment, change }: Rehearsal): readonly string[] {
  if (!change) return [`${environment}: nothing inside Vault has changed.`];
  const { changes, breakGlass, leftOut } = change;
  return [
    ...leftOutLines(leftOut),
    '',
    colour.bold(`${environment}: ${counted(changes.length, 'change')} applied, and the second plan is empty.`),
    ...(breakGlass.length > 0 ? ['The rehearsal did this as break-glass. Do the same before you merge:'] : []),
    ...breakGlass.map((command) => `  ${command}`),
  ];
}
