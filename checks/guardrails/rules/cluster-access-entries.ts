import { blocks } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

export const clusterAccessEntries: Guardrail = {
  id: 'SR-EKS-04',
  title: 'Only access entries give access to the cluster',
  why: 'Otherwise, the role that created the cluster stays its administrator, and no list shows that.',
  check: (stack) =>
    stack
      .resources('aws_eks_cluster')
      .filter(({ config }) => {
        const [access] = blocks(config['access_config']);
        return (
          access?.['authentication_mode'] !== 'API' || access['bootstrap_cluster_creator_admin_permissions'] !== false
        );
      })
      .map((at) => ({
        at,
        fix: "Set authenticationMode to 'API' and bootstrapClusterCreatorAdminPermissions to false in accessConfig.",
      })),
};
