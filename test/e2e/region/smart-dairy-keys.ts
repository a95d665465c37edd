import { join } from 'node:path';
import type { ListrTask } from 'listr2';
import { regionFolder } from '../../../region/namespaces';
import type { Results } from '../results';
import type { Logins } from './logins';
import { OpenSsl } from './openssl';
import type { RegionRun } from './region-run';

const TRANSIT = 'smart-dairy/transit';
const PKI = 'smart-dairy/pki_int';

/** Keys and certificates of Smart Dairy, as its applications use them. */
export function smartDairyKeys(run: RegionRun, results: Results, logins: Logins): ListrTask[] {
  const milkTracker = () => logins.kubernetes('smart-dairy/k8s', 'milk-tracker');
  const certManager = () => logins.kubernetes('smart-dairy/k8s', 'milk-tracker-cert-manager');
  const openssl = new OpenSsl(join(regionFolder, 'certificates'));
  return [
    results.check(
      'Smart Dairy: app-data decrypts what was encrypted before its last rotation, and only for who was granted it',
      async () => {
        const session = await milkTracker();
        const plaintext = Buffer.from('farmer 12').toString('base64');
        const { ciphertext } = await session.write(`${TRANSIT}/encrypt/app-data`, { plaintext });
        await run.root.write(`${TRANSIT}/keys/app-data/rotate`);
        const back = await session.write(`${TRANSIT}/decrypt/app-data`, { ciphertext });
        if (back.plaintext !== plaintext) throw new Error('it does not come back as it was');
        const payment = await logins.kubernetes('smart-dairy/k8s', 'payment-service');
        await payment.isRefused('POST', `${TRANSIT}/decrypt/app-data`, { ciphertext });
        return ciphertext.slice(0, 'vault:v1'.length);
      },
    ),
    results.check('Smart Dairy: no transit key leaves Vault, not even for root', async () => {
      const { keys } = (await run.root.expect('LIST', `${TRANSIT}/keys`)).data;
      for (const key of keys) {
        for (const type of ['encryption-key', 'signing-key', 'hmac-key']) {
          const { status } = await run.root.call('GET', `${TRANSIT}/export/${type}/${key}`);
          if (status < 400) throw new Error(`${key} is exported as ${type}`);
        }
      }
      return keys.join(', ');
    }),
    results.check(
      "Smart Dairy: cert-manager has milk-tracker's names certified for a week, and no other's",
      async () => {
        const session = await certManager();
        const csr = await openssl.request('milk-tracker.smartdairy.internal');
        const { certificate } = await session.write(`${PKI}/sign/milk-tracker`, {
          csr,
          common_name: 'milk-tracker.smartdairy.internal',
        });
        const hours = await lifeOf(openssl, certificate);
        if (hours !== 168) throw new Error(`it lives ${hours} h`);
        for (const name of ['payment-service.smartdairy.internal', 'smartdairy.com', 'localhost']) {
          const body = { csr: await openssl.request(name), common_name: name };
          const { status } = await session.call('POST', `${PKI}/sign/milk-tracker`, { body });
          if (status !== 400) throw new Error(`${name} is answered with ${status}`);
        }
        await session.isRefused('POST', `${PKI}/sign/payment-service`, { csr });
        return `${hours} h`;
      },
    ),
    results.check(
      'Smart Dairy: a leaf chains to Smart Dairy Root CA, its addresses answer, and once revoked OCSP and CRL say so',
      async () => {
        const session = await certManager();
        const name = 'milk-tracker.smartdairy.internal';
        const csr = await openssl.request(name);
        const issued = await session.write(`${PKI}/sign/milk-tracker`, { csr, common_name: name });
        const root = (await run.root.read('smart-dairy/pki/cert/ca')).certificate;
        const pem = { leaf: issued.certificate, intermediate: issued.issuing_ca, root };
        const valid = await openssl.verify(pem);
        if (valid !== 'OK') throw new Error(`openssl says ${valid}`);
        if (!(await openssl.describe(root)).includes('CN = Smart Dairy Root CA')) throw new Error('another root');
        const addresses = await addressesIn(openssl, issued.certificate);
        for (const address of [addresses.issuer, addresses.crl]) await download(run, address);
        const status = async () => {
          const asked = await openssl.ocspRequest(issued.certificate, issued.issuing_ca);
          // Vault refuses a GET if the request has // in base64 (docs/limits.md).
          const answer = await (await run.connect('')).transfer(
            'POST',
            pathOf(addresses.ocsp),
            asked,
            'application/ocsp-request',
          );
          return openssl.ocspAnswer(answer, issued.certificate, issued.issuing_ca);
        };
        const before = await status();
        if (before !== 'good') throw new Error(`OCSP says ${before} of a valid one`);
        await run.root.write(`${PKI}/revoke`, { serial_number: issued.serial_number });
        const after = await status();
        if (after !== 'revoked') throw new Error(`OCSP says ${after} of a revoked one`);
        // Vault renews the list in time by itself; here nobody waits for it.
        await run.root.read(`${PKI}/crl/rotate`);
        const crl = (await run.root.read(`${PKI}/cert/crl`)).certificate;
        const revoked = await openssl.verify({ ...pem, crl });
        if (!revoked.includes('revoked'))
          throw new Error(`with the list of revoked certificates openssl says ${revoked}`);
        return revoked;
      },
    ),
  ];
}

/** Burned into a certificate for those who check it. @throws Error where one is missing. */
async function addressesIn(openssl: OpenSsl, certificate: string) {
  const text = await openssl.describe(certificate);
  const find = (pattern: RegExp) => {
    const [, address] = pattern.exec(text) ?? [];
    if (!address) throw new Error(`it has no address like ${pattern.source}`);
    return address;
  };
  return {
    issuer: find(/CA Issuers - URI:(\S+)/),
    ocsp: find(/OCSP - URI:(\S+)/),
    crl: find(/CRL Distribution Points[\s\S]*?URI:(\S+)/),
  };
}

/** The server in front of Vault, under the name in `address`, has the same paths. */
const pathOf = (address: string) => new URL(address).pathname.replace('/v1/', '');

/** Asks Vault without a token. */
async function download(run: RegionRun, address: string): Promise<Buffer> {
  const content = await (await run.connect('')).transfer('GET', pathOf(address));
  if (content.length === 0) throw new Error(`${address} is empty`);
  return content;
}

/** Hours, to the next whole one: Vault dates certificates back by half a minute. */
async function lifeOf(openssl: OpenSsl, certificate: string): Promise<number> {
  const text = await openssl.describe(certificate);
  const [from, to] = ['Not Before', 'Not After'].map((what) =>
    Date.parse(new RegExp(`${what} ?: (.+)`).exec(text)![1]!),
  );
  return Math.floor((to! - from!) / 3_600_000);
}
