import { charts } from '../../config/versions';
import { type Image, imageName } from '../../constructs/platform/image';
import { findPinnedTool, type PinnedTool } from '../tools';
import type { Recipe } from './images';

const { images } = charts.csiDriver;

/** The CSI driver and its sidecars. Vault's provider for the driver has to come from a registry. */
export const csiImages = {
  csiDriver: {
    ...asRoot(images['linux.image'], 'secrets-store-csi-driver', {
      folder: 'csi-driver',
      module: 'sigs.k8s.io/secrets-store-csi-driver',
      packages: 900,
    }),
    packages: ['mount', 'busybox-static'],
  },
  csiRegistrar: asRoot(images['linux.registrarImage'], 'csi-node-driver-registrar', {
    folder: 'csi-sidecars',
    module: 'github.com/kubernetes-csi/node-driver-registrar',
    packages: 480,
  }),
  csiLivenessProbe: asRoot(images['linux.livenessProbeImage'], 'livenessprobe', {
    folder: 'csi-sidecars',
    module: 'github.com/kubernetes-csi/livenessprobe',
    packages: 480,
  }),
} satisfies Record<string, Recipe>;

function asRoot(image: Image, name: string, build: Pick<PinnedTool, 'folder' | 'module' | 'packages'>): Recipe {
  const tool = { ...build, name, mainPackage: `/cmd/${name}`, without: 'the CSI driver does not run' };
  return {
    name: imageName(image),
    program: { path: `/${name}`, find: (progress) => findPinnedTool(tool, progress) },
    config: { Entrypoint: [`/${name}`] },
  };
}
