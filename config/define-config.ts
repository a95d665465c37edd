import { requireOneCopy } from '../constructs/one-copy';
import type { EnvironmentInput } from './environment';
import type { EnvironmentStacks } from './extension';
import type { Guardrail } from './guardrail';
import type { OrganizationInput } from './schema/organization';
import type { VersionOverrides } from './schema/versions';
import type { Tenant } from './tenant';
import type { Waiver } from './waiver';

/** Everything that a project says. It is the default export of strongroom.config.ts. */
export interface ProjectConfig {
  /** Settings that all environments share. */
  readonly organization: OrganizationInput;
  /** All environments, in the order in which pipelines apply them. Pipelines leave out the disposable ones. */
  readonly environments: readonly EnvironmentInput[];
  /**
   * Classes of the tenants, by name: `{ billing: Billing }`. An environment that lists a name gets the stack `<environment>-tenant-<name>`.
   *
   * @default - none
   */
  readonly tenants?: Readonly<Record<string, Tenant>>;
  /** Accepted exceptions from guardrails, Checkov's checks and the scan of images. @default - none */
  readonly waivers?: readonly Waiver[];
  /** Your own guardrails. They are checked in addition to Strongroom's. @default - none */
  readonly guardrails?: readonly Guardrail[];
  /** Versions for all environments. `versions` of an environment takes precedence. @default - the tested ones */
  readonly versions?: VersionOverrides;
  /** CI systems for which `strongroom check --write` writes pipelines. With `[]`, it writes none. @default ['github'] */
  readonly pipelines?: readonly ('github' | 'gitlab')[];
  /** Adds resources and stacks. It is called once for each environment, and guardrails check what it adds. @default - none */
  readonly extend?: (stacks: EnvironmentStacks) => void;
}

/**
 * Declares a project. Commands validate it when they load it.
 *
 * @example
 * export default defineConfig({ organization, environments: [dev, prod], tenants: { billing: Billing } });
 */
export function defineConfig(config: ProjectConfig): ProjectConfig {
  const own = { ...config };
  requireOneCopy(own);
  return own;
}
