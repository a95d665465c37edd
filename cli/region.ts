import { down } from '../region/down';
import { images } from '../region/images/build-all';
import { up } from '../region/up';
import { caller } from './caller';
import { projectContext } from './context';

export async function upCommand(name: string | undefined, command: readonly string[]): Promise<void> {
  process.exitCode = await up(projectContext(), name, command);
}

export function downCommand(): Promise<void> {
  return down(caller().io);
}

export function imagesCommand(folder: string | undefined, options: { readonly all?: boolean }): Promise<void> {
  return images(caller().io, folder, options);
}
