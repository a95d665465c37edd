import { createHash } from 'node:crypto';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve, sep } from 'node:path';
import { missingPassword } from '../../../constructs/vault/engines/database-throw-away-password';
import { stateKey, vaultAddressVariable } from '../../../stacks/names';
import type { SynthesizedStack } from '../../../synth/synthesized-stack';
import { blocks } from '../../../synth/terraform-json';
import { setting } from '../../machine';

export function digestOf(content: string | Buffer): string {
  return createHash('sha256').update(content).digest('hex');
}

/** Digest of the written files that Terraform reads in the folder of a stack. It is the same on every machine. */
export function filesDigest({ directory }: SynthesizedStack, projectRoot: string): string {
  const names = readdirSync(directory);
  const assets = names.includes('assets')
    ? readdirSync(join(directory, 'assets'), { recursive: true, encoding: 'utf8' }).map((path) => join('assets', path))
    : [];
  const files = [...names.filter((name) => /\.(tf|tofu|tfvars)(\.json)?$/.test(name)), ...assets]
    .filter((path) => statSync(join(directory, path)).isFile())
    .map((path) => {
      const content = readFileSync(join(directory, path));
      return `${path.replaceAll(sep, '/')} ${digestOf(path === 'cdk.tf.json' ? portable(String(content), projectRoot) : content)}`;
    });
  return digestOf(files.sort().join('\n'));
}

/** Replaces the folders of this machine. A chart in a folder is identified by its pinned version. */
function portable(json: string, projectRoot: string): string {
  const folders = { charts: setting('STRONGROOM_CHARTS'), project: projectRoot };
  return Object.entries(folders).reduce(
    (text, [name, folder]) =>
      folder ? text.replaceAll(JSON.stringify(resolve(folder) + sep).slice(0, -1), `"<${name}>/`) : text,
    json,
  );
}

/** Whether a plan depends on variables, files, modules or states that no digest covers. */
export function hasOtherInputs(stack: SynthesizedStack): boolean {
  const states = stack.dependencies.map((name) => stateKey(stack.environment, name));
  return (
    // Secrets are sent only when the number beside them changes, or when their resource is created.
    stack.variables.some(
      ({ type, config }) =>
        type !== vaultAddressVariable && config['ephemeral'] !== true && config['default'] !== missingPassword,
    ) ||
    stack.modules.some(({ config }) => !String(config['source']).startsWith('./assets/')) ||
    stack
      .data('terraform_remote_state')
      .some(({ config }) => !states.includes(`${blocks(config['config'])[0]?.['key']}`)) ||
    /\b(file(base64|exists|set|md5)?(sha\d+)?|templatefile)\((?!\\"(\.\/)?assets\/)/.test(JSON.stringify(stack.json))
  );
}
