/** Output of `terraform show -json` for a plan. */
export interface Plan {
  readonly resource_changes?: readonly ResourceChange[];
  readonly output_changes?: Readonly<Record<string, { readonly actions: readonly string[] }>>;
  /** Whether an apply would change anything. */
  readonly applyable?: boolean;
}

export interface ResourceChange {
  readonly address: string;
  /** Present if a `moved` block changes the address in the state. */
  readonly previous_address?: string;
  readonly type: string;
  /** For example `replace_because_tainted`. */
  readonly action_reason?: string;
  readonly change: {
    readonly actions: readonly string[];
    /** Present if the resource exists and is imported into the state. */
    readonly importing?: { readonly id: string };
    readonly before: Readonly<Record<string, unknown>> | null;
    readonly after: Readonly<Record<string, unknown>> | null;
    readonly after_unknown: Readonly<Record<string, unknown>>;
    /** Paths of the attributes that cause a replacement. */
    readonly replace_paths?: readonly (readonly (string | number)[])[];
  };
}

/** OpenTofu also lists the ephemeral resources that an apply opens, and does not report whether a plan changes anything. */
export function asTerraformShows(plan: Plan): Plan {
  const resources = plan.resource_changes?.filter(({ change }) => change.actions.join() !== 'open') ?? [];
  const changes = [...resources.map(({ change }) => change), ...Object.values(plan.output_changes ?? {})];
  const applyable =
    changes.some((change) => change.actions.join() !== 'no-op' || 'importing' in change) ||
    resources.some((resource) => 'previous_address' in resource);
  return { applyable, ...plan, resource_changes: resources };
}
