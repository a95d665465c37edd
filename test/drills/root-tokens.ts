import { lookUpAccessor, lookUpSelf } from '../../toolkit/operate/root/root-token';
import type { World } from './world';

/** Accessors of all root tokens but that of the drills. */
export async function otherRootTokens(world: World): Promise<readonly string[]> {
  const vault = await world.vault();
  const own = await lookUpSelf(vault, world.rootToken);
  const found: string[] = [];
  for (const accessor of (await vault.expect('LIST', 'auth/token/accessors')).data.keys) {
    const token = await lookUpAccessor(vault, accessor);
    if (accessor !== own.accessor && token?.policies.includes('root')) found.push(accessor);
  }
  return found;
}
