import type { Construct } from 'constructs';
import { Admission } from '../constructs/platform/admission';
import type { Enforcement } from '../constructs/platform/admission-rules';
import { type Image, imageName, locateImage } from '../constructs/platform/image';
import type { Environment } from '../environments/environment';
import { charts, images, kubernetes } from '../environments/versions';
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
      chart: chartFor(environment, charts.gatekeeper),
      kubectlImage: imageName(locateImage(images.kubectl, environment.images)),
      enforcement,
      allowedImages: allowedImages(environment),
      nodeAgentNamespaces: environment.cluster.nodeAgentNamespaces,
    });
  }
}

/** Folders of registries with the images of the platform and of applications, as `docker.io/hashicorp/*`. */
export function allowedImages({ admission, cluster, images: source }: Environment): readonly string[] {
  const ofCharts = Object.values(charts).flatMap((chart): Image[] =>
    Object.values('images' in chart ? chart.images : {}),
  );
  const { autoscaler } = kubernetes[cluster.kubernetesVersion];
  const names = [...Object.values(images), ...ofCharts, autoscaler].map(
    (image) => locateImage(image, source).repository,
  );
  const ofPlatform = [...new Set(names.map((name) => name.replace(/[^/]+$/, '*')))].sort();
  return [...ofPlatform, ...admission.registries.map((one) => `${one}/*`)];
}
