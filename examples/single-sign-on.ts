import { Construct } from 'constructs';
import { asked, KvEngine, OidcAuth, PersonaGroup, Principal } from 'strongroom';

/** Single sign-on with an identity provider of your own, which lists the groups of a person in the claim `roles`. */
export class SingleSignOn extends Construct {
  constructor(scope: Construct) {
    super(scope, 'parcels');
    const kv = new KvEngine(this, 'kv', { path: 'parcels' });
    const auth = new OidcAuth(this, 'sso', {
      path: 'parcels-sso',
      discoveryUrl: 'https://login.parcels.example',
      groupsClaim: 'roles',
      scopes: ['roles'],
    });

    const support = new Principal(this, 'parcels-support');
    new PersonaGroup(support, { oidc: { auth, group: 'support' } });
    kv.secret('help-desk', { fields: { password: asked } }).grantRead(support);
  }
}
