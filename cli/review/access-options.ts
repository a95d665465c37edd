import { UserError } from '../../constructs/user-error';

export interface AccessOptions {
  readonly live?: boolean;
  readonly policy?: boolean;
  readonly html?: boolean;
  readonly base?: string;
  readonly env?: string;
  readonly json?: boolean;
  readonly write?: boolean;
  readonly check?: boolean;
  readonly path?: string;
}

/** @throws UserError for options of `access` that exclude each other. */
export function checkAccessOptions({ live, policy, env, json, write, check, path, html, base }: AccessOptions): void {
  if (live && (write || check || base !== undefined)) {
    throw new UserError(
      '--live cannot be used with --write, --check or --base, which are for the program. Choose one.',
    );
  }
  if (policy && !live) throw new UserError('--policy is for --live, which needs that policy. Add --live.');
  if (policy && (json || html || path !== undefined)) {
    throw new UserError('--policy cannot be used with --json, --html or --path. Choose one.');
  }
  if (html && (json || write || check || path !== undefined)) {
    throw new UserError('--html cannot be used with --json, --write, --check or --path. Choose one.');
  }
  if (base !== undefined && !html)
    throw new UserError('--base is for --html, which shows the differences. Add --html.');
  if (env !== undefined && (write || check)) {
    throw new UserError('--env cannot be used with --write or --check, which compare all environments. Leave it out.');
  }
  if (path !== undefined && (write || check)) {
    throw new UserError('--path cannot be used with --write or --check, which compare all paths. Leave it out.');
  }
}
