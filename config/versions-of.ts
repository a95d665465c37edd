import type { Chart } from '../constructs/platform/chart';
import { type Image, type ImageSource, imageName, locateImage } from '../constructs/platform/image';
import type { VersionOverrides } from './schema/versions';
import { charts, images, type KubernetesRelease, kubernetes } from './versions';

/** What an environment deploys. */
export interface Versions {
  readonly charts: Readonly<Record<keyof typeof charts, Chart>>;
  readonly images: Readonly<Record<keyof typeof images, Image>>;
  /** For the Kubernetes version of the environment. */
  readonly kubernetes: KubernetesRelease;
}

/** The fields of an environment that choose versions. */
interface Choices {
  readonly versions: VersionOverrides;
  readonly cluster: { readonly kubernetesVersion: keyof typeof kubernetes };
  readonly images: ImageSource;
}

/** Returns the name of an image as the pods of an environment write it: with its mirror and its tag. */
export function imageOf(environment: Choices, name: keyof typeof images): string {
  return imageName(locateImage(versionsOf(environment).images[name], environment.images));
}

/** Returns the table of versions with the overrides of an environment. */
export function versionsOf({ versions, cluster }: Choices): Versions {
  const image = ({ repository, tag }: Image): Image => ({ repository, tag: versions.images?.[repository] ?? tag });
  const release = kubernetes[cluster.kubernetesVersion];
  return {
    charts: mapped(
      { ...charts, autoscaler: { ...charts.autoscaler, images: { image: release.autoscaler } } },
      (chart: Chart, name) => ({
        ...chart,
        version: versions.charts?.[name] ?? chart.version,
        ...(chart.images && { images: mapped(chart.images, image) }),
      }),
    ),
    images: mapped(images, image),
    kubernetes: {
      ...release,
      nodeImage: versions.nodeImage ?? release.nodeImage,
      addOns: mapped(release.addOns, (version, name) => versions.addOns?.[name] ?? version),
      autoscaler: image(release.autoscaler),
    },
  };
}

function mapped<Name extends string, From, To>(
  table: Readonly<Record<Name, From>>,
  change: (value: From, name: Name) => To,
): Record<Name, To> {
  const entries = Object.entries<From>(table).map(([name, value]) => [name, change(value, name as Name)]);
  return Object.fromEntries(entries);
}
