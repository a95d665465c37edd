/** A program of HashiCorp that Strongroom fetches if the machine lacks it. */
export interface Release {
  readonly name: string;
  readonly version: string;
  /** SHA-256 of the publisher's zip files, by platform. */
  readonly checksums: Readonly<Record<string, string>>;
  /** Version to take from conda-forge, which can lag behind the publisher. */
  readonly condaVersion: string;
  /** The oldest version on PATH that is good enough. */
  readonly oldest: string;
}

/** The checksums are those of HashiCorp's Homebrew formulas. */
export const releases = {
  terraform: {
    name: 'terraform',
    version: '1.15.5',
    checksums: {
      darwin_amd64: '3687d07c034b3e7deed5b072cd8ae2b34835bcb139baec3fc4f5fd534dabf5ed',
      darwin_arm64: '01137660510005b918bba82154866fbeac4393163d8277c2abe861dfb5842c3c',
      linux_amd64: '702b2136af6728c8ff037f843dd2dbce2b7ad88786b7381d1d72aefa250f601c',
      linux_arm64: '06e7b48de826146c6d9331ba35b13da12332d8392be30d1dd6b789ba4713fff0',
    },
    condaVersion: '1.15.5',
    oldest: '1.11',
  },
  vault: {
    name: 'vault',
    version: '2.0.4',
    checksums: {
      darwin_amd64: '79d29add23b2ca4144927b5d3d062ccd6f9345c5cdbf5b3624652ea9a5100261',
      darwin_arm64: '73b36e75eedcf949262707d9169a793a3901a0990306329163f3ac94df31d5fa',
      linux_amd64: '7429e7d85f8ef29df063701c49420f7984a0ae2c8511c026cc75edfbbb2df387',
      linux_arm64: '87bb68fdd04ca90cd4cf54f8cd783a037fbf860b73d85e6697f6129dac49c683',
    },
    condaVersion: '2.0.1',
    oldest: '1.21',
  },
} as const satisfies Readonly<Record<string, Release>>;

/** This machine, as HashiCorp names it. */
export const platform: string = `${process.platform}_${process.arch === 'x64' ? 'amd64' : process.arch}`;
