import { Lazy, TerraformLocal, TerraformStack } from 'cdktf';
import { rootApplication } from '../platform/argo-cd';
import { ResourceSet } from '../platform/custom-resources';
import { valuesText } from '../platform/values-text';
import { newId } from '../props';
import { UserError } from '../user-error';
import type { Workload } from '../vault/workload';

/**
 * Kubernetes objects that Argo CD applies from Git, in one namespace. Terraform does not use them: they are a local value of the stack, from which
 * `npm start` writes `manifests/`.
 */
export class ArgoApplication extends ResourceSet {
  private constructor(
    stack: TerraformStack,
    id: string,
    readonly name: string,
    readonly namespace: string,
  ) {
    super(stack, newId(stack, id));
    const produce = () => valuesText({ argoApplication: name, namespace, resources: this.objects });
    new TerraformLocal(this, 'Objects', Lazy.stringValue({ produce }));
  }

  /** Returns the application that has the objects of a workload. */
  static of(workload: Workload, name: string): ArgoApplication {
    if (name === rootApplication)
      throw new UserError(
        `${workload.node.path}: argoApplication: '${name}' creates all other applications. Use another name.`,
      );
    const stack = TerraformStack.of(workload);
    const id = `argo-application-${name}`;
    const existing = stack.node.tryFindChild(id);
    const application =
      existing instanceof ArgoApplication ? existing : new ArgoApplication(stack, id, name, workload.namespace);
    if (application.namespace === workload.namespace) return application;
    throw new UserError(
      `${workload.node.path}: argoApplication: '${name}' is in the namespace '${application.namespace}', and this workload in ` +
        `'${workload.namespace}'. Use another name.`,
    );
  }
}
