import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { dirname, join, resolve } from 'node:path';
import { regionFolder } from './namespaces';

/** Files of a certificate, in PEM. */
export interface KeyPair {
  readonly certificate: string;
  readonly key: string;
}

interface CertificateRequest {
  /** DNS names and IP addresses. */
  readonly names: readonly string[];
  /** For example `/O=system:masters/CN=admin`. */
  readonly subject: string;
  readonly seconds: number;
}

const ofRegion = join(regionFolder, 'authority');
const newKey = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes'];

/** Returns the certificate authority in `folder`, and creates it if it is missing. */
export function authority(folder = ofRegion): KeyPair {
  const pair = { certificate: join(folder, 'ca.crt'), key: join(folder, 'ca.key') };
  if (!existsSync(pair.certificate)) {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const subject = ['-subj', '/CN=Strongroom region', '-days', '30'];
    openssl(folder, ['req', '-x509', ...newKey, '-keyout', 'ca.key', ...subject, '-out', 'ca.crt']);
  }
  return pair;
}

/** Issues a certificate for servers and clients of the region. */
export function issue(name: string, names: readonly string[], subject = `/CN=${name}`): KeyPair {
  return sign(ofRegion, join(regionFolder, 'tls', name), { names, subject, seconds: 30 * 86_400 });
}

/** Writes `<to>.crt` and `<to>.key`, signed by the authority in `folder`. */
export function sign(folder: string, to: string, { names, subject, seconds }: CertificateRequest): KeyPair {
  mkdirSync(dirname(to), { recursive: true, mode: 0o700 });
  const pair = { certificate: resolve(`${to}.crt`), key: resolve(`${to}.key`) };
  writeFileSync(join(folder, 'index.txt'), '');
  writeFileSync(join(folder, 'ca.cnf'), configuration(names));
  openssl(folder, ['req', ...newKey, '-keyout', pair.key, '-subj', subject, '-out', 'request.csr']);
  // `openssl x509` takes whole days only.
  const ca = ['ca', '-batch', '-config', 'ca.cnf', '-name', 'ca', '-cert', 'ca.crt', '-keyfile', 'ca.key', '-notext'];
  const after = (seconds: number) => new Date(Date.now() + seconds * 1000).toISOString().replace(/[-:T]|\.\d+/g, '');
  const valid = ['-startdate', after(-60), '-enddate', after(seconds)];
  openssl(folder, [...ca, ...valid, '-in', 'request.csr', '-out', pair.certificate]);
  return pair;
}

const configuration = (names: readonly string[]) => `[ca]
database = index.txt
new_certs_dir = .
rand_serial = yes
default_md = sha256
policy = subject
x509_extensions = extensions
[subject]
organizationName = optional
commonName = supplied
[extensions]
subjectAltName = ${names.map((name) => `${isIP(name) ? 'IP' : 'DNS'}:${name}`).join()}
extendedKeyUsage = serverAuth,clientAuth
`;

/**
 * Makes every container trust the authority, whatever its image trusts.
 *
 * @returns file for `base_runtime_spec` of containerd.
 */
export function containerSpec(): string {
  const file = join(regionFolder, 'container.json');
  if (existsSync(file)) return file;
  const spec = JSON.parse(execFileSync('ctr', ['oci', 'spec'], { encoding: 'utf8' }));
  const bundle = '/etc/ssl/certs/ca-certificates.crt';
  spec.mounts.push({ destination: bundle, type: 'bind', source: authority().certificate, options: ['bind', 'ro'] });
  // The AWS CLI has a bundle of its own.
  spec.process.env = [`AWS_CA_BUNDLE=${bundle}`];
  // As without this file, containers have the limits of containerd.
  delete spec.process.rlimits;
  writeFileSync(file, JSON.stringify(spec));
  return file;
}

/** For fields that take a certificate as base64. */
export function encoded({ certificate }: KeyPair): string {
  return readFileSync(certificate).toString('base64');
}

function openssl(cwd: string, args: readonly string[]): void {
  execFileSync('openssl', args, { cwd, stdio: 'pipe' });
}
