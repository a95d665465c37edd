import { terraformCommand } from '../../synth/terraform-program';
import { terraformVersion } from '../clients/terraform';
import type { MissingTool, Tool } from './tool';

/** From PATH only. */
export async function findTerraform(): Promise<Tool | MissingTool> {
  const name = 'terraform';
  return terraformVersion().then(
    (version) => ({ name, command: [terraformCommand()], version, from: 'PATH' }) as const,
    ({ message }: Error) => ({ name, sentence: message }),
  );
}
