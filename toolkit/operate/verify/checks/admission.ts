import { dirname } from 'node:path/posix';
import { failure, ok, warning } from '../../../../checks/compliance/finding';
import { admittedObjects, approvedFolder, refusedObjects } from '../../../../checks/scans/admission-examples';
import { admissionRules } from '../../../../constructs/platform/admission-rules';
import { restoreRelease } from '../../release-drift';
import type { SecurityTest } from '../test-cluster';

export const admission: SecurityTest = {
  id: 'admission',
  why: 'A pod that breaks these rules can take over its node, or run code from anywhere.',
  run: async (cluster) => {
    const { name, admission } = cluster.environment;
    if (admission.enforcement !== 'deny') {
      return warning(
        `Gatekeeper refuses nothing in the mode ${admission.enforcement}`,
        "set admission.enforcement to 'deny'",
      );
    }
    // Pod Security would refuse most examples before Gatekeeper sees them.
    const namespace = await cluster.createNamespace('admission', 'privileged');
    const submit = async (example: object) => {
      const object = JSON.parse(JSON.stringify(example).replaceAll(approvedFolder, dirname(cluster.image)));
      object.metadata.namespace &&= namespace;
      // Kubernetes rejects the combination as invalid, whatever the rules are.
      const security = object.spec?.containers?.[0].securityContext;
      if (security?.privileged) security.allowPrivilegeEscalation = true;
      const refusal = await cluster.kubectl
        .create(object, '--dry-run=server')
        .catch((error: Error) => String(error.cause));
      return { example: String(object.metadata.name), refusal };
    };
    const problems: string[] = [];
    const refused = { gatekeeper: 0, apiServer: 0 };
    for (const { kind } of admissionRules.filter(({ atMost }) => !atMost)) {
      for (const { example, refusal } of await Promise.all(refusedObjects[kind]!.map(submit))) {
        if (!refusal) problems.push(`${example} is admitted`);
        else if (refusal.includes(`[${kind.toLowerCase()}]`)) refused.gatekeeper++;
        else if (refusal.includes("ValidatingAdmissionPolicy '")) refused.apiServer++;
        else problems.push(`${example} fails for another reason (${refusal})`);
      }
    }
    const { refusal } = await submit(admittedObjects[0]!);
    if (refusal) problems.push(`a compliant pod is refused (${refusal})`);
    const fix = `see kubectl -n gatekeeper-system get pods, and kubectl get constraints; the stack ${name}-admission creates them; ${restoreRelease}`;
    if (problems.length > 0) return failure(problems.join(', '), fix);
    return ok(`Gatekeeper refuses ${refused.gatekeeper} bad examples, and the API server ${refused.apiServer}`);
  },
};
