import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Environment } from '../config/environment';
import { nameOf } from '../stacks/names';
import { checksumsVariable } from '../synth/provider-checksums';
import { Child } from '../toolkit/clients/process';
import { authority, issue } from './authority';
import { clusterUrls, Eks, type EksProps } from './eks';
import { Iam } from './iam';
import { startMoto } from './moto';
import { regionFolder } from './namespaces';
import { type Addresses, internet } from './network';
import { type Command, downloads } from './programs';
import { providerMirror } from './providers';

/** Starts AWS under its own names: moto, and EKS of our own. */
export async function startAws(
  addresses: Addresses,
  moto: Command,
  nodes: Omit<EksProps, 'account' | 'region'>,
): Promise<void> {
  const { environment, aws: address } = addresses;
  const { account, region } = environment;
  const domain = `${region}.amazonaws.com`;
  const tls = issue('aws', [
    `*.${domain}`,
    `*.s3.${domain}`,
    `*.s3-control.${domain}`,
    '*.amazonaws.com',
    address,
    addresses.eks,
  ]);
  const logFile = join(regionFolder, 'logs/moto.log');
  const server = startMoto({ command: moto, account, address, port: 443, tls, logFile });
  const eks = await Eks.start({ account, region, ...nodes }, { address: addresses.eks, tls });
  eks.apiServer = {
    endpoint: clusterUrls(region, nameOf(environment)).endpoint,
    certificateAuthority: readFileSync(authority().certificate, 'utf8'),
  };
  await server.untilReady(async () => (await fetch(`https://sts.${domain}/moto-api/`)).ok, 60);
  // moto takes seconds to load these two at their first request.
  const iam = new Iam(region);
  void Promise.allSettled([
    iam.query('iam', { Action: 'ListRoles' }).then(() => iam.query('ec2', { Action: 'DescribeVpcs' })),
  ]);
}

/** Resolver of the VPC. It answers for AWS and for the identity providers of the environment. No other name exists. */
export function startResolver(addresses: Addresses): void {
  const { region } = addresses.environment;
  const hosts = {
    [`${region}.eks.amazonaws.com`]: addresses.apiServer,
    [`eks.${region}.amazonaws.com`]: addresses.eks,
    [`kms.${region}.amazonaws.com`]: addresses.kms,
    'rds.amazonaws.com': addresses.databases,
    'cache.amazonaws.com': addresses.databases,
    'amazonaws.com': addresses.aws,
    '#': '',
    ...Object.fromEntries(identityProviders(addresses.environment).map((host) => [host, internet])),
  };
  new Child({
    name: 'dnsmasq',
    command: [
      'dnsmasq',
      '--keep-in-foreground',
      '--conf-file=/dev/null',
      '--user=root',
      '--pid-file=',
      '--log-facility=-',
      '--no-hosts',
      '--no-resolv',
      '--bind-interfaces',
      `--listen-address=${addresses.dns}`,
      ...Object.entries(hosts).map(([name, address]) => `--address=/${name}/${address}`),
    ],
    env: process.env,
    logFile: join(regionFolder, 'logs/dns.log'),
  });
}

/** Hosts outside AWS whose tokens Vault accepts. */
export function identityProviders({ issuers, logins }: Environment): readonly string[] {
  const urls = [issuers.github, issuers.gitlab, ...(logins.oidc ? [logins.oidc.discoveryUrl] : [])];
  return urls.map((url) => new URL(url).hostname);
}

/** Variables for commands in the region. moto accepts any key as the account's own. */
export function regionVariables({ region }: Environment): NodeJS.ProcessEnv {
  const { certificate } = authority();
  return {
    AWS_ACCESS_KEY_ID: 'region',
    AWS_SECRET_ACCESS_KEY: 'not-a-secret',
    AWS_REGION: region,
    AWS_DEFAULT_REGION: region,
    AWS_EC2_METADATA_DISABLED: 'true',
    AWS_CA_BUNDLE: certificate,
    CURL_CA_BUNDLE: certificate,
    NODE_EXTRA_CA_CERTS: certificate,
    SSL_CERT_FILE: certificate,
    // An environment reads it for the `ca` of its databases.
    STRONGROOM_REGION_CA: certificate,
    STRONGROOM_PROVIDER_MIRROR: providerMirror(downloads.providers, regionFolder),
    [checksumsVariable]: 'off',
    // Terraform, its providers and the API server spend much of their time on collecting garbage.
    GOGC: '400',
    GOMEMLIMIT: '1536MiB',
    STRONGROOM_CHARTS: downloads.charts,
  };
}
