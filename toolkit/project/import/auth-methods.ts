import type { LiveAuth } from '../../../checks/access/live/contents';
import { AppRoleAuth } from '../../../constructs/vault/auth/approle-auth';
import { ExistingAuth } from '../../../constructs/vault/auth/existing-auth';
import type { Adoption } from './adoption';
import { Constant, created, self } from './code';
import { settingsOf } from './mounts';

/** The auth methods that a tenant declares: those that it adopts, and those that its roles and templates refer to. */
export class AuthMethods {
  private readonly declared = new Map<LiveAuth, Constant>();

  constructor(private readonly adoption: Adoption) {}

  /** Adopts the mount of an AppRole method. The others have a configuration with credentials, which stays outside the program. */
  adopt(auth: LiveAuth): void {
    const { adoption } = this;
    const path = `sys/auth/${auth.path}`;
    if (auth.type !== 'approle') {
      adoption.leftAlone.set(
        path,
        'The configuration of an auth method can have credentials that Vault does not return.',
      );
      return;
    }
    adoption.attempt('mount', path, auth.description, () => {
      const { props, comments } = settingsOf(auth);
      this.declare(auth, AppRoleAuth, { path: auth.path, ...props }, comments);
    });
  }

  /** Returns the constant of an auth method. @throws UserError if no construct can have its path. */
  of(auth: LiveAuth): Constant {
    return this.declared.get(auth) ?? this.declare(auth, ExistingAuth, { path: auth.path, type: auth.type });
  }

  private declare<Props>(
    auth: LiveAuth,
    type: new (scope: ReturnType<Adoption['scope']>, id: string, props: Props) => unknown,
    props: Props,
    comments: readonly string[] = [],
  ): Constant {
    const { adoption } = this;
    const constant = new Constant(auth.path, 'auth', new type(adoption.scope(), 'auth', props));
    const args = [self, adoption.idOf(`${auth.path}-auth`), props];
    adoption.sections.methods.push({ comments, constant, callee: created(type.name), args });
    this.declared.set(auth, constant);
    return constant;
  }
}
