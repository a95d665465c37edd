import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../constructs/user-error';
import { findPostgres } from '../toolkit/dev/servers/postgres';
import { findRedis } from '../toolkit/dev/servers/redis';
import { cacheFolder } from '../toolkit/toolchain/cache';
import type { MissingTool, Progress, Tool } from '../toolkit/toolchain/tool';
import { findClusterProgram } from './cluster-programs';
import { findEtcd, findKubernetes, findMoto, findVault } from './tools';

export const cniFolder = '/usr/lib/cni';

/** Start of a command line. */
export type Command = readonly [string, ...string[]];

/** Everything that a region runs. */
export type Programs = Awaited<ReturnType<typeof findPrograms>>;

/** Folders with what a region cannot download, because it has no access to the internet. */
export const downloads = {
  providers: process.env['STRONGROOM_PROVIDER_MIRROR'] || join(cacheFolder, 'providers'),
  charts: process.env['STRONGROOM_CHARTS'] || join(cacheFolder, 'charts'),
  images: process.env['STRONGROOM_IMAGES'] || join(cacheFolder, 'images'),
};

export function imageArchives(): readonly string[] {
  const { images } = downloads;
  if (!existsSync(images)) return [];
  return readdirSync(images).flatMap((file) => (file.endsWith('.tar') ? join(images, file) : []));
}

/** Finds or builds the programs of a region. @throws UserError if one cannot be built. */
export async function findPrograms(progress: Progress) {
  const databases = { postgres: tool(await findPostgres()), redis: tool(await findRedis()) };
  const found = {
    moto: path(await findMoto(progress)),
    vault: path(await findVault()),
    etcd: path(await findEtcd(progress)),
    apiServer: path(await findKubernetes('kube-apiserver', progress)),
    controllerManager: path(await findKubernetes('kube-controller-manager', progress)),
    scheduler: path(await findKubernetes('kube-scheduler', progress)),
    kubelet: path(await findKubernetes('kubelet', progress)),
    proxy: path(await findKubernetes('kube-proxy', progress)),
    kubectl: path(await findKubernetes('kubectl', progress)),
    identityWebhook: path(await findClusterProgram('pod-identity-webhook', progress)),
    eksNode: path(await findClusterProgram('eks-node', progress)),
    policyController: path(await findClusterProgram('network-policy-controller', progress)),
    policyAgent: path(await findClusterProgram('network-policy-agent', progress)),
  };
  return { ...found, databases, images: imageArchives() };
}

function path(found: Tool | MissingTool): Command {
  return tool(found).command;
}

function tool(found: Tool | MissingTool): Tool {
  if ('sentence' in found) throw new UserError(found.sentence);
  return found;
}
