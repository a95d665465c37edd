/** A container image. */
export interface Image {
  /** Name with its registry, because admission policies approve registries. For example `docker.io/hashicorp/vault`. */
  readonly repository: string;
  /** Tag of the image. */
  readonly tag: string;
}

/** Where to get images instead of from their publishers. @default - from their publishers */
export interface ImageSource {
  /**
   * Registry that holds every image under its full name, or a path in it. With `registry.example.org/mirror`, Vault is
   * `registry.example.org/mirror/docker.io/hashicorp/vault`.
   */
  readonly mirror?: string | undefined;
}

export function locateImage({ repository, tag }: Image, { mirror }: ImageSource): Image {
  return { repository: mirror ? `${mirror}/${repository}` : repository, tag };
}

/** Name of an image, as pods write it. */
export function imageName({ repository, tag }: Image): string {
  return `${repository}:${tag}`;
}
