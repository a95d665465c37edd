import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { z } from 'zod';
import { imageRepository, notEmpty, text } from '../formats';
import type { PropSchemas } from '../props';
import { type Image, type ImageSource, locateImage } from './image';
import { type HelmValues, ownValues } from './plain-values';

/** A Helm chart in the repository of its publisher. */
export interface Chart {
  /** `https://…` or `oci://…`. */
  readonly repository: string;
  readonly name: string;
  readonly version: string;
  /** Images of its pods. Each key is the path of the Helm value that has their `repository` and `tag`, such as `webhook.image`. @default - the chart's own */
  readonly images?: Readonly<Record<string, Image>>;
  /** Whether the chart takes the registry of an image in a separate value, `registry`. @default false */
  readonly registryApart?: boolean;
}

/** Where to get charts instead of from their publishers. @default - from their publishers */
export interface ChartSource {
  /** Registry folder that holds every chart under its own name, for example `oci://registry.example/charts`. */
  readonly ociMirror?: string | undefined;
  /** Folder with a directory `<name>` or a package `<name>-<version>.tgz` for each chart. */
  readonly folder?: string | undefined;
  readonly images?: ImageSource;
}

/** A chart in the form that a Helm release takes. {@link locateChart} makes one. */
export interface LocatedChart {
  /** URL of the repository: `https://…` or `oci://…`. @default - none: `chart` is a path */
  readonly repository?: string;
  /** Name in the repository, or path of a directory or package. */
  readonly chart: string;
  /** Exact version, such as `1.2.3`. The Helm provider refuses a chart of any other version, also one from a folder. */
  readonly version: string;
  /** Images of its pods. Each key is the path of the Helm value that has their `repository` and `tag`, such as `webhook.image`. @default - the chart's own */
  readonly images?: Readonly<Record<string, Image>>;
  /** Whether the chart takes the registry of an image in a separate value, `registry`. @default false */
  readonly registryApart?: boolean;
  /** Values that are merged over those of the construct, as Helm merges a second file. @default - none */
  readonly values?: HelmValues;
}

export const locatedChart = z.strictObject({
  repository: text(
    /^(https|oci):\/\/\S+$/,
    'a chart repository. Write it as https://charts.example.org or oci://registry.example.org/charts.',
  ).exactOptional(),
  chart: notEmpty,
  version: text(/^v?\d+\.\d+\.\d+[\w.+-]*$/, 'one version of a chart. Write it as 1.2.3.'),
  images: z.record(z.string(), z.strictObject({ repository: imageRepository, tag: notEmpty })).exactOptional(),
  registryApart: z.boolean().exactOptional(),
  values: ownValues.exactOptional(),
} satisfies PropSchemas<LocatedChart>);

/** Where Helm finds a chart. A chart that is missing in a folder fails at plan, because stacks without it do not need it. */
export function locateChart(chart: Chart, { ociMirror, folder, images: source = {} }: ChartSource): LocatedChart {
  const { repository, name, version, registryApart } = chart;
  const images = Object.fromEntries(
    Object.entries(chart.images ?? {}).map(([value, image]) => [value, locateImage(image, source)]),
  );
  const located = { version, ...(chart.images && { images }), ...(registryApart && { registryApart }) };
  if (!folder) return { repository: ociMirror ?? repository, chart: name, ...located };
  const directory = resolve(folder, name);
  return { chart: existsSync(directory) ? directory : `${directory}-${version}.tgz`, ...located };
}
