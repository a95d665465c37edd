import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { ListrTask } from 'listr2';
import { authority, issue } from '../../../region/authority';
import { regionFolder } from '../../../region/namespaces';
import { findMariadb } from '../../../region/tools';
import { isRefused, issue as issueUser } from '../issued';
import { requireEmpty } from '../plan-gaps';
import { type Results, Skip } from '../results';
import { Mariadb } from './mariadb';
import { OpenSsl } from './openssl';
import type { RegionRun } from './region-run';
import { mariadbAccount, synthesizeTrial, type Trial } from './trial-stack';

const PKI = 'trial-pki-int';
const NAME = 'shop.example.internal';

/** Applies what no tenant asks for yet: a second generation of an authority, and users of MariaDB. */
export function trial(run: RegionRun, results: Results): ListrTask[] {
  const openssl = new OpenSsl(join(regionFolder, 'certificates'));
  let first: Leaf | undefined;
  let server: Mariadb | undefined;
  const apply = async (trial: Omit<Trial, 'mariadb'>) => {
    server ??= await startMariadb(run);
    await applyTrial(run, { ...trial, mariadb: server !== undefined });
  };
  return [
    results.check('PKI: an authority of one generation signs leaves that verify to the root', async () => {
      await apply({ generations: ['int-2026a'] });
      first = await issueLeaf(run);
      return verify(openssl, first);
    }),
    results.check('PKI: a second generation signs beside the first, whose leaves still verify', async () => {
      if (!first) throw new Skip('there is no first generation');
      await apply({ generations: ['int-2026a', 'int-2026b'] });
      const second = await issueLeaf(run);
      if (second.intermediate === first.intermediate) throw new Error('the first generation still signs');
      await verify(openssl, second);
      return verify(openssl, first);
    }),
    results.check('PKI: a retired generation signs no leaf, and its list of revoked ones goes on', async () => {
      if (!first) throw new Skip('there is no first generation');
      await apply({ generations: ['int-2026a', 'int-2026b'], retired: ['int-2026a'] });
      const body = { common_name: NAME };
      const { status } = await run.root.call('POST', `${PKI}/issuer/int-2026a/issue/shop`, { body });
      if (status < 400) throw new Error('it still signs');
      const crl: string = (await run.root.read(`${PKI}/issuer/int-2026a/crl`)).crl;
      const verified = await openssl.verify({ ...first, crl });
      if (verified !== 'OK') throw new Error(`with its list openssl says ${verified}`);
      return undefined;
    }),
    results.check(
      'MariaDB: users of Vault read or write as their role says, also a table made later, until revoked',
      async () => {
        if (!first) throw new Skip('the stack of trials was not applied');
        if (!server) throw new Skip('mariadbd is not installed');
        const [mariadb, { root }] = [server, run];
        const [reader, writer] = [
          await issueUser(run, root, 'trial-db/creds/reader'),
          await issueUser(run, root, 'trial-db/creds/writer'),
        ];
        await mariadb.asOwner('CREATE TABLE shop.later (id integer);');
        await mariadb.as(writer, 'shop', 'INSERT INTO later VALUES (1);');
        await mariadb.as(reader, 'shop', 'SELECT id FROM later;');
        await isRefused(mariadb.as(reader, 'shop', 'INSERT INTO later VALUES (2);'), 'an insert by the reader');
        await isRefused(mariadb.as(writer, 'shop', 'DROP TABLE later;'), 'the end of a table');
        await isRefused(mariadb.as(writer, 'mysql', 'SELECT 1;'), 'another database');
        await root.write('sys/leases/revoke', { lease_id: writer.leaseId, sync: true });
        await isRefused(mariadb.as(writer, 'shop', 'SELECT 1;'), 'a user after revocation');
        const vault = { username: mariadbAccount.username, password: firstPassword };
        await isRefused(mariadb.as(vault, 'shop', 'SELECT 1;'), 'the first password of Vault');
        return `${reader.username}, ${writer.username}`;
      },
    ),
  ];
}

interface Leaf {
  readonly leaf: string;
  readonly intermediate: string;
  readonly root: string;
}

/** First password of Vault's account. */
const firstPassword = randomUUID();

/** At RDS, with a database for trials. @returns undefined if this machine has no MariaDB. */
async function startMariadb(run: RegionRun): Promise<Mariadb | undefined> {
  const mariadb = await findMariadb();
  if ('sentence' in mariadb) return undefined;
  const { host, username } = mariadbAccount;
  const tls = { tls: issue('mariadb', [host]), ca: authority().certificate };
  const logFile = join(regionFolder, 'logs/mariadb.log');
  const server = await Mariadb.start({ mariadb, host, port: 3306, ...tls, folder: '/run', logFile });
  run.secrets.push(firstPassword);
  await server.asOwner(
    `CREATE DATABASE shop; CREATE USER ${username} IDENTIFIED BY '${firstPassword}' REQUIRE SSL; ` +
      `GRANT CREATE USER ON *.* TO ${username}; ` +
      `GRANT SELECT, INSERT, UPDATE, DELETE ON shop.* TO ${username} WITH GRANT OPTION;`,
  );
  return server;
}

/** @throws Error when it would destroy or change anything that was there, or changes something again. */
async function applyTrial(run: RegionRun, trial: Trial): Promise<void> {
  const stack = synthesizeTrial(join(regionFolder, 'trial.out'), run.environment, trial);
  const terraform = run.terraform({
    VAULT_TOKEN: run.root.token,
    [`TF_VAR_${mariadbAccount.variable}`]: firstPassword,
  });
  await terraform.init(stack);
  const planned = (await terraform.plan(stack)).resource_changes ?? [];
  const destroyed = planned.find(({ change }) => change.actions.includes('delete'));
  if (destroyed) throw new Error(`${destroyed.address} would be destroyed`);
  await terraform.apply(stack);
  requireEmpty(await terraform.plan(stack));
}

async function issueLeaf(run: RegionRun): Promise<Leaf> {
  const issued = await run.root.write(`${PKI}/issue/shop`, { common_name: NAME });
  // A line of it: what quotes it may write line ends otherwise.
  run.secrets.push(issued.private_key.split('\n')[1]);
  const root = (await run.root.read('trial-pki/cert/ca')).certificate;
  return { leaf: issued.certificate, intermediate: issued.issuing_ca, root };
}

async function verify(openssl: OpenSsl, leaf: Leaf): Promise<string> {
  const verified = await openssl.verify(leaf);
  if (verified !== 'OK') throw new Error(`openssl says ${verified}`);
  return (/Issuer: CN ?= ?(.+)/.exec(await openssl.describe(leaf.leaf))?.[1] ?? '').trim();
}
