/** Names of variables that hold a credential, lead to one, or let a program change the later steps of a job. */
const credentials = [
  /TOKEN|SECRET|PASSW|CREDENTIAL|(^|_)(KEY|JWT|AUTH|PAT)(_|$)/i,
  /^AWS_(?!REGION$|DEFAULT_REGION$|EC2_METADATA_DISABLED$)/,
  /^(ACTIONS_|TF_VAR_|KUBECONFIG$|GITHUB_(ENV|OUTPUT|PATH|STATE)$)/,
];

/** npm sets these for the running script. In another folder, they would name the wrong package. */
const ofThisPackage = /^(npm_package_|npm_lifecycle_|npm_config_local_prefix$|INIT_CWD$|TSX_TSCONFIG_PATH$)/;

/**
 * Returns the variables for a program of another commit. All others stay, because a project's configuration can read them.
 *
 * @param needed Names of credentials that the program needs. @default - none
 */
export function withoutCredentials(variables: NodeJS.ProcessEnv, needed?: RegExp): NodeJS.ProcessEnv {
  const isCredential = (name: string, value = '') =>
    credentials.some((form) => form.test(name)) || /:\/\/[^/\s]*:[^/\s]*@/.test(value);
  return Object.fromEntries(
    Object.entries(variables).filter(
      ([name, value]) => !ofThisPackage.test(name) && (needed?.test(name) || !isCredential(name, value)),
    ),
  );
}
