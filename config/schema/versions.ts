import { z } from 'zod';
import { text } from '../../constructs/formats';
import { charts, imageRepositories, images, kubernetes, kubernetesVersions } from '../versions';

const namesOf = <Table extends object>(table: Table) => Object.keys(table) as (keyof Table & string)[];

/** Versions to use instead of the tested ones. */
export const versionOverrides = z.strictObject({
  /** Versions of Helm charts, for example `{ vault: '0.35.0' }`. The images of a chart keep their tags. @default - the tested ones */
  charts: z
    .partialRecord(
      z.enum(namesOf(charts)),
      text(/^v?\d+\.\d+\.\d+[\w.+-]*$/, 'one version of a chart. Write it as 1.2.3.'),
    )
    .optional(),
  /**
   * Tags of images: `{ vault: '2.2.2', 'docker.io/grafana/grafana': '13.2.1' }`. A key is `vault`, `awsCli`, `veleroPlugin`, `node`, `kubectl`, or
   * the repository of an image of the platform, as `strongroom list images` prints it.
   *
   * @default - the tested ones
   */
  images: z
    .partialRecord(
      z.enum([...namesOf(images), ...imageRepositories]),
      text(/^(?!latest$)\w[\w.-]{0,127}$/, 'the tag of one version of an image. Write it as 1.2.3.'),
    )
    .optional(),
  /** Versions of EKS add-ons. They must fit the Kubernetes version of the environment. @default - the tested ones */
  addOns: z
    .partialRecord(
      z.enum(namesOf(kubernetes[kubernetesVersions[0]].addOns)),
      text(/^v\d+\.\d+\.\d+-eksbuild\.\d+$/, 'the version of an add-on. Write it as v1.13.2-eksbuild.21.'),
    )
    .optional(),
  /** Release of the image of the nodes, for example `1.35.8-20260930`. @default - the tested one */
  nodeImage: text(/^\d+\.\d+\.\d+-\d{8}$/, 'the release of a node image. Write it as 1.35.8-20260930.').optional(),
});

export type VersionOverrides = z.output<typeof versionOverrides>;

/** Merges the overrides of a project and of one of its environments, which take precedence. */
export function mergedOverrides(project: VersionOverrides, own: VersionOverrides): VersionOverrides {
  const byRepository = ({ images: tags = {} }: VersionOverrides) =>
    Object.fromEntries(
      Object.entries(tags).map(([name, tag]) => [images[name as keyof typeof images]?.repository ?? name, tag]),
    );
  return {
    ...project,
    ...own,
    charts: { ...project.charts, ...own.charts },
    images: { ...byRepository(project), ...byRepository(own) },
    addOns: { ...project.addOns, ...own.addOns },
  };
}
