import { EksPodIdentityAssociation } from '@cdktf/provider-aws/lib/eks-pod-identity-association';
import { IamRole } from '@cdktf/provider-aws/lib/iam-role';
import { IamRolePolicy } from '@cdktf/provider-aws/lib/iam-role-policy';
import { IamRolePolicyAttachment } from '@cdktf/provider-aws/lib/iam-role-policy-attachment';
import { type ITerraformDependable, Token } from 'cdktf';
import { Construct } from 'constructs';
import { z } from 'zod';
import { type PolicyStatement, policyJson } from '../aws/policy';
import { shown } from '../explain';
import {
  arn,
  conditionOperator,
  eksClusterName,
  kubernetesName,
  list,
  literal,
  namespace,
  oidcProvider,
  policyPath,
  roleName,
  text,
} from '../formats';
import { checkProps, newId, type PropSchemas } from '../props';

/** The cluster's OpenID Connect provider in IAM. */
export interface OidcProvider {
  /** ARN of the provider in IAM. */
  readonly arn: string;
  /** Host and path of the issuer's URL, without `https://`. */
  readonly issuer: string;
}

export interface WorkloadIdentityProps {
  /** Name of the IAM role, and of its inline policy. */
  readonly name: string;
  /** Namespace of the service account. */
  readonly namespace: string;
  /** Service account of the pods that can assume the role. */
  readonly serviceAccount: string;
  /**
   * Where pods get their credentials. With IRSA, they ask AWS STS, and the service account needs the annotation
   * `eks.amazonaws.com/role-arn`. With Pod Identity, they ask the agent on their node, and no annotation is needed.
   */
  readonly method: { readonly irsa: OidcProvider } | { readonly podIdentity: { readonly clusterName: string } };
  /** Statements of the inline policy. @default - no inline policy */
  readonly policyStatements?: readonly PolicyStatement[];
  /** ARNs of managed policies to attach. @default - none */
  readonly managedPolicyArns?: readonly string[];
}

/** One text, or a list of texts. */
function oneOrMore(form: RegExp, rule: string) {
  const fits = (one: unknown) => Token.isUnresolved(one) || form.test(String(one));
  const wrong = (value: unknown) =>
    Array.isArray(value) && value.length === 0 ? [value] : [value].flat().filter((one) => !fits(one));
  return z.custom<string | readonly string[]>((value) => wrong(value).length === 0, {
    error: ({ input }) => `${shown(wrong(input)[0])} is not ${rule}`,
  });
}

export const policyStatement = z.strictObject({
  Sid: text(/^[A-Za-z\d]+$/, 'a statement ID. Use letters and digits only.').exactOptional(),
  Effect: z.enum(['Allow', 'Deny']),
  Action: oneOrMore(/^(\*|[\w-]+:[\w*?]+)$/, 'an IAM action. Write it as kms:Decrypt.'),
  Resource: oneOrMore(/^(\*|arn:aws[a-z-]*:[a-z\d-]+:.*\S)$/, 'an ARN. Write it as arn:aws:s3:::bucket/*.'),
  Condition: z
    .record(conditionOperator, z.record(z.string(), oneOrMore(/./, 'a value to compare with.')))
    .exactOptional(),
});

const schema = z.strictObject({
  name: roleName,
  namespace,
  serviceAccount: kubernetesName,
  method: z.union(
    [
      z.strictObject({ irsa: oidcProvider }),
      z.strictObject({ podIdentity: z.strictObject({ clusterName: eksClusterName }) }),
    ],
    {
      error: ({ input }) =>
        `${shown(input)} is not possible here. Use { irsa: cluster.oidcProvider } or { podIdentity: { clusterName } }.`,
    },
  ),
  policyStatements: z.array(policyStatement).exactOptional(),
  managedPolicyArns: list(
    literal(
      arn(
        new RegExp(`iam::(aws|\\d{12}):${policyPath}`),
        'the ARN of a managed policy. Write it as arn:aws:iam::aws:policy/AmazonEKS_CNI_Policy.',
      ),
    ),
  ).exactOptional(),
} satisfies PropSchemas<WorkloadIdentityProps>);

/** An IAM role that only the pods of one service account can assume, in one namespace of one cluster. */
export class WorkloadIdentity extends Construct {
  /** ARN of the IAM role. */
  readonly roleArn: string;
  /** Resources that give the role its permissions, for `dependsOn`. With Pod Identity, a pod that starts before them has no credentials until it restarts. */
  readonly ready: readonly ITerraformDependable[];

  constructor(scope: Construct, id: string, props: WorkloadIdentityProps) {
    super(scope, newId(scope, id));
    checkProps(this, schema, props);
    const { name, namespace, serviceAccount, method, policyStatements = [], managedPolicyArns = [] } = props;
    const role = new IamRole(this, 'Resource', {
      name,
      assumeRolePolicy: policyJson(trust(props)),
    });
    this.roleArn = role.arn;
    const ready: ITerraformDependable[] = managedPolicyArns.map(
      (policyArn) => new IamRolePolicyAttachment(this, policyArn.split('/').at(-1)!, { role: role.name, policyArn }),
    );
    if (policyStatements.length > 0) {
      const policy = policyJson(...policyStatements);
      ready.push(new IamRolePolicy(this, 'Policy', { name, role: role.name, policy }));
    }
    if ('podIdentity' in method) {
      const { clusterName } = method.podIdentity;
      ready.push(
        new EksPodIdentityAssociation(this, 'Association', {
          clusterName,
          namespace,
          serviceAccount,
          roleArn: role.arn,
        }),
      );
    }
    this.ready = ready;
  }
}

function trust({ method, namespace, serviceAccount }: WorkloadIdentityProps) {
  if ('irsa' in method) {
    const { arn, issuer } = method.irsa;
    return {
      Effect: 'Allow',
      Principal: { Federated: arn },
      Action: 'sts:AssumeRoleWithWebIdentity',
      Condition: {
        StringEquals: {
          [`${issuer}:sub`]: `system:serviceaccount:${namespace}:${serviceAccount}`,
          [`${issuer}:aud`]: 'sts.amazonaws.com',
        },
      },
    };
  }
  // Without these tags, which EKS sends, an association with any other service account could use the role:
  // https://docs.aws.amazon.com/eks/latest/userguide/pod-id-role.html
  return {
    Effect: 'Allow',
    Principal: { Service: 'pods.eks.amazonaws.com' },
    Action: ['sts:AssumeRole', 'sts:TagSession'],
    Condition: {
      StringEquals: {
        'aws:RequestTag/eks-cluster-name': method.podIdentity.clusterName,
        'aws:RequestTag/kubernetes-namespace': namespace,
        'aws:RequestTag/kubernetes-service-account': serviceAccount,
      },
    },
  };
}
