import { Construct } from 'constructs';
import { z } from 'zod';
import { hostname, namespace } from '../formats';
import { CustomResources } from '../platform/custom-resources';
import { certificate } from '../platform/kinds/certificate';
import { issuer } from '../platform/kinds/issuer';
import { checkProps, newId, type PropSchemas } from '../props';
import { listenerNames, nodeCount, vaultClusterName } from './names';

export interface ListenerCertificateProps {
  /** Namespace of Vault. */
  readonly namespace: string;
  /** Part of the CA's name, to distinguish it from the CAs of other clusters. */
  readonly clusterName: string;
  /** Number of Vault servers. The certificate has the name of each. */
  readonly nodes: 3 | 5;
  /** DNS name of the load balancer. @default - none */
  readonly hostname?: string;
}

const schema = z.strictObject({
  namespace,
  clusterName: vaultClusterName,
  nodes: nodeCount,
  hostname: hostname.exactOptional(),
} satisfies PropSchemas<ListenerCertificateProps>);

/** Secret with `tls.crt`, `tls.key` and `ca.crt`. */
export const listenerSecretName = 'vault-server-tls';

/**
 * The certificate of Vault's listener. cert-manager creates it, and its CA, in the cluster, so no private key passes through Terraform.
 * Vault's own PKI cannot issue it: Vault does not listen without a certificate.
 *
 * The issuers belong to Vault's namespace. With a ClusterIssuer, any namespace could get a certificate for Vault's names.
 *
 * @example
 * new ListenerCertificate(scope, 'certificate', { namespace: 'vault', clusterName: 'prod', nodes: 3 });
 */
export class ListenerCertificate extends Construct {
  constructor(scope: Construct, id: string, props: ListenerCertificateProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { namespace, clusterName, nodes, hostname } = props;
    new CustomResources(this, 'Resources', {
      name: 'vault-certificate',
      namespace,
      resources: [
        issuer('vault-root', { selfSigned: {} }),
        certificate('vault-ca', {
          isCA: true,
          commonName: `Vault ${clusterName}`,
          secretName: 'vault-ca-key',
          duration: '87600h',
          // The next CA certificate has the same key, so it still verifies certificates that this one signed.
          privateKey: { algorithm: 'ECDSA', size: 256, rotationPolicy: 'Never' },
          usages: ['cert sign', 'crl sign'],
          issuerRef: issuerRef('vault-root'),
        }),
        issuer('vault-ca', { ca: { secretName: 'vault-ca-key' } }),
        certificate('vault-server', {
          ...listenerNames(namespace, nodes, hostname),
          secretName: listenerSecretName,
          duration: '2160h',
          renewBefore: '720h',
          privateKey: { algorithm: 'ECDSA', size: 256, rotationPolicy: 'Always' },
          usages: ['digital signature', 'server auth'],
          issuerRef: issuerRef('vault-ca'),
        }),
      ],
    });
  }
}

function issuerRef(name: string) {
  return { name, kind: 'Issuer', group: 'cert-manager.io' };
}
