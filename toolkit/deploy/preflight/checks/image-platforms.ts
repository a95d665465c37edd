import { failure, ok, warning } from '../../../../checks/compliance/finding';
import { isGraviton } from '../../../../constructs/cluster/architecture';
import type { SynthesizedStack } from '../../../../synth/synthesized-stack';
import { blocks, texts } from '../../../../synth/terraform-json';
import { platformsOf } from '../../../clients/registry';
import type { Check } from '../../../operate/doctor/check';
import { imagesOf } from '../../../review/list';
import { counted } from '../../../text';

export const imagePlatforms: Check = {
  id: 'image-platforms',
  why: 'A pod does not start on a Graviton node unless its image exists for arm64. A copy in a mirror often has one platform only.',
  run: async ({ stacks }) => {
    const needed = neededPlatforms(stacks);
    if (needed.size === 0) return ok('no image runs on Graviton');
    const [lacking, unread]: [string[], string[]] = [[], []];
    await Promise.all(
      [...needed].map(async ([image, platforms]) => {
        try {
          const found = await platformsOf(image);
          const missing = platforms.filter((platform) => !found.includes(platform));
          if (missing.length > 0) lacking.push(`${image} lacks ${missing.join(' and ')}`);
        } catch (error) {
          const { cause, message } = error as Error & { readonly cause?: { readonly code?: string } };
          unread.push(`${image} (${cause?.code ?? message})`);
        }
      }),
    );
    if (lacking.length > 0) {
      return failure(
        lacking.sort().join('; '),
        'use a tag that has the platform. Copy images to a mirror with skopeo copy --all',
      );
    }
    if (unread.length === 0) return ok(`${counted(needed.size, 'image')} for linux/arm64`);
    return warning(
      `cannot read ${unread.length} of ${counted(needed.size, 'image')} without a login, for example ${unread.sort()[0]}`,
      'check that each has linux/arm64: skopeo inspect --raw docker://<image>',
    );
  },
};

/** Returns the images that can run on a Graviton node, with all platforms that they need. Tenants do not run on Vault's nodes. */
function neededPlatforms(stacks: readonly SynthesizedStack[]): ReadonlyMap<string, readonly string[]> {
  const groups = stacks.flatMap((stack) => stack.resources('aws_eks_node_group'));
  const general = groups.filter(({ config }) => blocks(config['taint']).length === 0);
  const isTenant = ({ part }: SynthesizedStack) => part.startsWith('tenant-');
  return new Map(
    // The platform comes last, because its needs include those of tenants.
    stacks
      .toSorted((a, b) => Number(isTenant(b)) - Number(isTenant(a)))
      .flatMap((stack) => {
        const types = (isTenant(stack) ? general : groups).flatMap(({ config }) => texts(config['instance_types']));
        const platforms = [...new Set(types.map((type) => (isGraviton(type) ? 'linux/arm64' : 'linux/amd64')))];
        return types.some(isGraviton) ? imagesOf([stack]).map((image) => [image, platforms] as const) : [];
      }),
  );
}
