import { texts } from '../../../synth/terraform-json';
import type { Guardrail } from '../guardrail';

const logTypes = ['api', 'audit', 'authenticator', 'controllerManager', 'scheduler'];

export const controlPlaneLogs: Guardrail = {
  id: 'SR-EKS-01',
  title: 'The cluster keeps all five control plane logs',
  why: 'Without logs, nobody can investigate an incident.',
  sameAs: ['CKV_AWS_37', 'AWS-0038'],
  check: (stack) =>
    stack.resources('aws_eks_cluster').flatMap((at) => {
      const enabled = texts(at.config['enabled_cluster_log_types']);
      const missing = logTypes.filter((type) => !enabled.includes(type));
      return missing.length > 0 ? [{ at, fix: `Add ${missing.join(', ')} to enabledClusterLogTypes.` }] : [];
    }),
};
