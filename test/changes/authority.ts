// The life of an authority, as docs/operation/changes.md describes it.
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import type { PkiGenerationSettings } from '../../constructs/vault/engines/pki-generation';
import * as s from '../../index';
import type { Say } from '../e2e/results';
import type { Deployment } from './lab/deployment';
import { type Program, programOf, refusalsOf } from './program';
import { follow, needsBreakGlass } from './steps';
import { aiaAddress, days } from './table/shared';

/** One mount below a root in Vault, and one below an external root. */
const mounts = ['shop/inside', 'shop/outside'] as const;
const names = { old: 'Services 2026', new: 'Müller und Söhne Zertifizierungsstelle für interne Dienste 2027' };
type Name = keyof typeof names;

/** Adds a generation, switches to it, and retires and deletes the old one. @returns how many changes it made */
export async function lifeOfAuthority(
  deployment: Deployment,
  say: Say,
): Promise<{ converged: number; refused: number }> {
  const { vault } = deployment;
  // Stands for an authority outside of Vault.
  await vault.call('POST', 'sys/mounts/offline', { type: 'pki', config: { max_lease_ttl: '3650d' } });
  const offline = await vault.call('POST', 'offline/root/generate/internal', {
    common_name: 'Offline',
    key_type: 'ec',
    ttl: '3650d',
  });
  const signed: Partial<Record<Name, string>> = {};
  const sign = async (name: Name) => {
    const csr = deployment.state().outputs[`csr-shop-outside-${name}`].value;
    const request = { csr, common_name: names[name], exclude_cn_from_sans: true, ttl: '731d' };
    signed[name] = (await vault.call('POST', 'offline/root/sign-intermediate', request))!['certificate'];
  };

  const program = (generations: Partial<Record<Name, { retired?: boolean }>>, signing: Name, certificates = signed) =>
    programOf((stack) => {
      const roots = [
        new s.PkiRoot(stack, 'root', {
          path: 'shop/root',
          aiaAddress,
          name: 'root',
          commonName: 'Root',
          ttl: days(3650),
        }),
        new s.PkiExternalRoot(stack, 'offline', { certificate: offline!['certificate'], aiaAddress }),
      ];
      for (const [index, root] of roots.entries()) {
        const settings = Object.entries(generations).map(([name, more]): PkiGenerationSettings => {
          const signedCertificate = index === 1 && certificates[name as Name];
          return {
            name,
            commonName: names[name as Name],
            ttl: days(730),
            ...more,
            ...(signedCertificate && { signedCertificate }),
          };
        });
        const mount = new s.PkiIntermediate(stack, `pki-${index}`, {
          path: mounts[index]!,
          root,
          generations: settings,
          default: signing,
        });
        mount.role('app', { usage: 'server', names: ['app.shop.internal'], ttl: days(60) });
      }
    });

  let current = programOf(() => {});
  const counts = { converged: 0, refused: 0 };
  const change = async (title: string, next: Program) => {
    say(title);
    assert.deepEqual(refusalsOf(current, next), [], `${title} is refused`);
    await deployment.converge(next);
    current = next;
    counts.converged++;
  };
  const issue = (mount: string, through = '') =>
    vault.call('POST', `${mount}/${through}issue/app`, { common_name: 'app.shop.internal' });
  /** @returns the serial numbers of two new certificates */
  const expectIssuer = (name: Name) =>
    Promise.all(
      mounts.map(async (mount) => {
        const { certificate, serial_number } = (await issue(mount))!;
        assert.equal(new X509Certificate(certificate).issuer, `CN=${names[name]}`);
        return serial_number;
      }),
    );

  await change('create the first generation', program({ old: {} }, 'old'));
  await sign('old');
  await change('add a generation that does not issue yet', program({ old: {}, new: { retired: true } }, 'old'));
  const serials = await expectIssuer('old');
  await sign('new');
  await change('switch', program({ old: { retired: false }, new: {} }, 'new'));
  await expectIssuer('new');

  const retired = { old: { retired: true }, new: {} };
  await change('retire', program(retired, 'new'));
  for (const [index, mount] of mounts.entries()) {
    await assert.rejects(issue(mount, 'issuer/old/'), /usage/);
    await vault.call('POST', `${mount}/revoke`, { serial_number: serials[index] });
    await assert.rejects(vault.call('DELETE', `${mount}/issuer/old`, undefined, 'ci-apply'), /403/);
  }

  const first = { ...signed };
  await sign('old');
  for (const certificates of [signed, { new: first.new! }]) {
    assert.notDeepEqual(
      refusalsOf(current, program(retired, 'new', certificates)),
      [],
      'another signedCertificate is not refused',
    );
    counts.refused++;
  }

  say('delete');
  const last = program({ new: {} }, 'new');
  const refusals = refusalsOf(current, last);
  assert.deepEqual(refusals.map(needsBreakGlass), [true, true], JSON.stringify(refusals));
  for (const refusal of refusals) await follow(refusal, vault, 'before');
  await deployment.converge(last, 'break-glass');
  for (const refusal of refusals) await follow(refusal, vault, 'after');
  await expectIssuer('new');
  for (const mount of mounts) {
    for (const kind of ['issuer', 'key']) {
      const all = Object.values<Record<string, string>>((await vault.call('LIST', `${mount}/${kind}s`))!['key_info']);
      assert.deepEqual(
        all.flatMap((one) => one[`${kind}_name`] || []),
        ['new'],
      );
    }
  }
  return { ...counts, refused: counts.refused + 1 };
}
