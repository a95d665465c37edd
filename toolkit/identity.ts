/** Environment variables. */
export type Variables = Readonly<Record<string, string | undefined>>;

/** Keys for AWS. */
export interface AwsKeys {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string;
}

/**
 * The logins with which an operation acts: to AWS, Vault, Kubernetes and the code host. They have the form of environment variables, so
 * that our clients, Terraform, `kubectl` and a user's command always act as the same caller. A login returns a new identity.
 */
export class Identity {
  // A private field, so that neither a log nor JSON shows the secrets.
  readonly #variables: Variables;

  constructor(variables: Variables) {
    this.#variables = Object.fromEntries(Object.entries(variables).filter(([, value]) => value !== undefined));
  }

  /** The whole environment for a program that runs with this identity. */
  get variables(): Variables {
    return this.#variables;
  }

  /** Undefined if the AWS SDK has to find the login, for example in a profile. As in the SDK, a profile overrides keys. */
  get awsKeys(): AwsKeys | undefined {
    const { AWS_ACCESS_KEY_ID: accessKeyId, AWS_SECRET_ACCESS_KEY: secretAccessKey } = this.variables;
    const { AWS_SESSION_TOKEN: sessionToken, AWS_PROFILE: profile } = this.variables;
    if (profile || !accessKeyId || !secretAccessKey) return undefined;
    return { accessKeyId, secretAccessKey, ...(sessionToken && { sessionToken }) };
  }

  /** Returns the variables whose names begin with one of the prefixes. */
  variablesOf(...prefixes: readonly string[]): Variables {
    const matches = (name: string) => prefixes.some((prefix) => name.startsWith(prefix));
    return Object.fromEntries(Object.entries(this.variables).filter(([name]) => matches(name)));
  }

  /** Returns a copy with other variables. The value `undefined` removes a variable. */
  with(variables: Variables): Identity {
    return new Identity({ ...this.variables, ...variables });
  }

  /** Returns a copy with another login to AWS. */
  withAwsKeys({ accessKeyId, secretAccessKey, sessionToken }: AwsKeys): Identity {
    return this.with({
      AWS_ACCESS_KEY_ID: accessKeyId,
      AWS_SECRET_ACCESS_KEY: secretAccessKey,
      AWS_SESSION_TOKEN: sessionToken,
      AWS_CREDENTIAL_EXPIRATION: undefined,
      AWS_PROFILE: undefined,
    });
  }
}
