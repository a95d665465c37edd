export interface ChangedAttribute {
  readonly name: string;
  /** Present if reviews may show the value. */
  readonly before?: string;
  readonly after?: string;
}

const version = /^v?\d+(\.\d+)+([-+][\d.]+)?$/;
const zone = /^[a-z]{2}(-[a-z]+)+-\d[a-z]$/;
const range = /^\d{1,3}(\.\d{1,3}){3}\/\d{1,2}$/;
const number = /^\d{1,5}$/;

/** The only values that reviews show: by resource type and attribute, with the form that the value must have. */
const shown: Readonly<Record<string, Readonly<Record<string, RegExp>>>> = {
  aws_cloudwatch_log_group: { retention_in_days: number },
  aws_eks_addon: { addon_version: /^v\d+(\.\d+)+-eksbuild\.\d+$/ },
  aws_eks_cluster: { version },
  aws_eks_node_group: { ami_type: /^AL2023_(x86|ARM)_64_STANDARD$/, release_version: version, version },
  aws_kms_key: { deletion_window_in_days: number, rotation_period_in_days: number },
  aws_subnet: { availability_zone: zone, cidr_block: range },
  aws_vpc: { cidr_block: range },
  helm_release: { version },
};

/** Returns a value of a plan if reviews may show it. All others can be secrets, whether or not Terraform marks them. */
export function shownValue(type: string, attribute: string, value: unknown): string | undefined {
  const isScalar = typeof value === 'string' || typeof value === 'number';
  return isScalar && shown[type]?.[attribute]?.test(String(value)) ? String(value) : undefined;
}

/** The same for the values of Helm releases, by the end of their name. */
const shownInReleases: readonly (readonly [name: RegExp, form: RegExp])[] = [
  [/(^|\.)(replicas|replicaCount|(min|max)Replicas)$/, /^\d{1,3}$/],
  [/(^|\.)(size|sizeLimit|storage|memory)$/, /^\d{1,6}[KMGT]i?$/],
  [/\.(requests|limits)\.cpu$/, /^(\d{1,5}m|\d{1,2})$/],
  [/(^|\.)tag$/, /^v?\d{1,4}(\.\d{1,4}){1,3}(-(ent|ubi|rc\d{1,2}))?$/],
  [/(^|\.)retention$/, /^\d{1,4}[hdwy]$/],
  [/(^|\.)enabled$/, /^(true|false)$/],
];

/** Returns a value of a Helm release if reviews may show it. The digest of an image is cut short. */
export function shownReleaseValue(name: string, value: unknown): string | undefined {
  if (typeof value === 'object') return undefined;
  const [, text = '', digest = ''] = /^(.*?)(?:(@sha256:[\da-f]{7})[\da-f]{57})?$/s.exec(String(value))!;
  return shownInReleases.some(([known, form]) => known.test(name) && form.test(text)) ? text + digest : undefined;
}
