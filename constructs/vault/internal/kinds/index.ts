// The list of all descriptions. The access page and the compliance job bundle this folder, so it imports no package.
import { alicloudAuth } from './auth/alicloud';
import { approleAuth } from './auth/approle';
import { awsAuth } from './auth/aws';
import { azureAuth } from './auth/azure';
import { certAuth } from './auth/cert';
import { cfAuth } from './auth/cf';
import { gcpAuth } from './auth/gcp';
import { githubAuth } from './auth/github';
import { jwtAuth } from './auth/jwt';
import { kerberosAuth } from './auth/kerberos';
import { kubernetesAuth } from './auth/kubernetes';
import { ldapAuth } from './auth/ldap';
import { ociAuth } from './auth/oci';
import { oidcAuth } from './auth/oidc';
import { oktaAuth } from './auth/okta';
import { radiusAuth } from './auth/radius';
import { samlAuth } from './auth/saml';
import { scepAuth } from './auth/scep';
import { spiffeAuth } from './auth/spiffe';
import { tokenAuth } from './auth/token';
import { userpassAuth } from './auth/userpass';
import { ad } from './engines/ad';
import { agentRegistry } from './engines/agent-registry';
import { alicloud } from './engines/alicloud';
import { aws } from './engines/aws';
import { azure } from './engines/azure';
import { consul } from './engines/consul';
import { cubbyhole } from './engines/cubbyhole';
import { database } from './engines/database';
import { gcp } from './engines/gcp';
import { identity } from './engines/identity';
import { keymgmt } from './engines/keymgmt';
import { kmip } from './engines/kmip';
import { kubernetes } from './engines/kubernetes';
import { kvV1 } from './engines/kv-v1';
import { kvV2 } from './engines/kv-v2';
import { ldap } from './engines/ldap';
import { mongodbatlas } from './engines/mongodbatlas';
import { nomad } from './engines/nomad';
import { os } from './engines/os';
import { pki } from './engines/pki';
import { pkiExternalCa } from './engines/pki-external-ca';
import { rabbitmq } from './engines/rabbitmq';
import { spiffe } from './engines/spiffe';
import { ssh } from './engines/ssh';
import { system } from './engines/system';
import { terraform } from './engines/terraform';
import { transform } from './engines/transform';
import { transit } from './engines/transit';
import type { AuthKind, EngineKind } from './kind';

export const engineKinds: readonly EngineKind[] = [
  ad,
  agentRegistry,
  alicloud,
  aws,
  azure,
  consul,
  cubbyhole,
  database,
  gcp,
  identity,
  keymgmt,
  kmip,
  kubernetes,
  kvV1,
  kvV2,
  ldap,
  mongodbatlas,
  nomad,
  os,
  pki,
  pkiExternalCa,
  rabbitmq,
  spiffe,
  ssh,
  system,
  terraform,
  transform,
  transit,
];

export const authKinds: readonly AuthKind[] = [
  alicloudAuth,
  approleAuth,
  awsAuth,
  azureAuth,
  certAuth,
  cfAuth,
  gcpAuth,
  githubAuth,
  jwtAuth,
  kerberosAuth,
  kubernetesAuth,
  ldapAuth,
  ociAuth,
  oidcAuth,
  oktaAuth,
  radiusAuth,
  samlAuth,
  scepAuth,
  spiffeAuth,
  tokenAuth,
  userpassAuth,
];
