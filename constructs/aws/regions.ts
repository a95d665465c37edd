/** Regions of the partition `aws`, with the letters of their availability zones, the usual ones first. */
const regions: Readonly<Record<string, string>> = {
  'af-south-1': 'abc',
  'ap-east-1': 'abc',
  'ap-east-2': 'abc',
  // Only old accounts have zone b.
  'ap-northeast-1': 'acdb',
  'ap-northeast-2': 'abcd',
  'ap-northeast-3': 'abc',
  'ap-south-1': 'abc',
  'ap-south-2': 'abc',
  'ap-southeast-1': 'abc',
  'ap-southeast-2': 'abc',
  'ap-southeast-3': 'abc',
  'ap-southeast-4': 'abc',
  'ap-southeast-5': 'abc',
  'ap-southeast-6': 'abc',
  'ap-southeast-7': 'abc',
  'ca-central-1': 'abd',
  'ca-west-1': 'abc',
  'eu-central-1': 'abc',
  'eu-central-2': 'abc',
  'eu-north-1': 'abc',
  'eu-south-1': 'abc',
  'eu-south-2': 'abc',
  'eu-west-1': 'abc',
  'eu-west-2': 'abc',
  'eu-west-3': 'abc',
  'il-central-1': 'abc',
  'me-central-1': 'abc',
  'me-south-1': 'abc',
  'me-west-1': 'abc',
  'mx-central-1': 'abc',
  'sa-east-1': 'abc',
  'sa-west-1': 'abc',
  // EKS has no control plane in zone e.
  'us-east-1': 'abcdf',
  'us-east-2': 'abc',
  'us-west-1': 'abc',
  'us-west-2': 'abcd',
};

export const regionNames: readonly string[] = Object.keys(regions);

export function isRegion(name: string): boolean {
  return Object.hasOwn(regions, name);
}

export function zonesOf(region: string): readonly string[] {
  return [...regions[region]!].map((letter) => region + letter);
}
