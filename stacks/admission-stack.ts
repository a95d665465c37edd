import type { Construct } from 'constructs';
import type { Environment } from '../config/environment';
import { imageRepositories } from '../config/versions';
import { imageOf } from '../config/versions-of';
import { Admission } from '../constructs/platform/admission';
import type { Enforcement } from '../constructs/platform/admission-rules';
import { locateImage } from '../constructs/platform/image';
import { awsProvider } from './aws-provider';
import { EnvironmentStack } from './environment-stack';
import { chartFor, kubernetesProviders } from './kubernetes-providers';

/** Gatekeeper and its rules. */
export class AdmissionStack extends EnvironmentStack {
  constructor(scope: Construct, environment: Environment, enforcement: Enforcement) {
    super(scope, environment, 'admission');
    awsProvider(this, environment);
    kubernetesProviders(this, environment);
    new Admission(this, 'admission', {
      chart: chartFor(environment, 'gatekeeper'),
      kubectlImage: imageOf(environment, 'kubectl'),
      enforcement,
      allowedImages: allowedImages(environment),
      nodeAgentNamespaces: environment.cluster.nodeAgentNamespaces,
    });
  }
}

/** Folders of registries with the images of the platform and of applications, as `docker.io/hashicorp/*`. */
export function allowedImages({ admission, images: source }: Environment): readonly string[] {
  const names = imageRepositories.map((repository) => locateImage({ repository, tag: '' }, source).repository);
  const ofPlatform = [...new Set(names.map((name) => name.replace(/[^/]+$/, '*')))].sort();
  return [...ofPlatform, ...admission.registries.map((one) => `${one}/*`)];
}
