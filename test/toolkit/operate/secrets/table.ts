import { asked, Duration, type KvSecretProps, random, text, writtenAt } from '../../../../index';
import type { Method } from '../../../../toolkit/clients/vault';

/** Calls an endpoint of the row's secret as root: `data`, `metadata`, `delete`, … */
type Call = (method: Method, endpoint: string, body?: object) => Promise<unknown>;

/** A state of a secret in Vault, or a change of its declaration. */
export interface Row {
  readonly title: string;
  /** @default - {@link usual} */
  readonly before?: Partial<KvSecretProps>;
  /** @default - as before */
  readonly now?: Partial<KvSecretProps>;
  /** Whether the secret gets its first values from `seed`. @default true */
  readonly seeded?: boolean;
  /** Whether the new declaration is applied. @default true */
  readonly applied?: boolean;
  readonly byHand?: (call: Call) => Promise<unknown>;
  /** Days until the commands run. @default 0 */
  readonly days?: number;
  /** States that `rotation`, `seed` and `rotate` report, in this order, and the verdicts of doctor's `rotation` and `secrets` before them. */
  readonly reports: readonly [rotation: string, seed: string, rotate: string, doctor: string];
  /** Part of the reason that `rotation` gives. @default - it gives none */
  readonly reason?: string;
  /** Fields that have another value in the end, or are new or gone. @default - none */
  readonly changed?: readonly string[];
}

const fields = { key: random(32), url: text('https://a.test'), at: writtenAt };
export const usual: KvSecretProps = { fields, rotation: Duration.days(30) };
const all = ['at', 'key', 'url'];
const added = { fields: { ...fields, more: random(16) } };
const addedAsked = { fields: { ...added.fields, pin: asked } };
const shorter = { fields: { key: fields.key, at: writtenAt } };
const deleted = (call: Call) => call('DELETE', 'data');
const put = (data: object) => (call: Call) => call('POST', 'data', { data });
const allAre = (state: string, doctor: string) => [state, state, state, doctor] as const;

// biome-ignore format: one row for each case.
export const rows: readonly Row[] = [
  { title: 'complete', reports: ['fresh', 'existed', 'fresh', 'ok ok'] },
  { title: 'overdue', days: 30, reports: ['overdue', 'existed', 'rotated', 'failure ok'], changed: ['at', 'key'] },
  { title: 'no metadata', byHand: (call) => call('DELETE', 'metadata'), reports: allAre('not applied', 'failure failure'), reason: 'apply qa-tenant-shop first' },
  { title: 'metadata without a version', seeded: false, reports: ['no value', 'seeded', 'fresh', 'ok ok'], changed: all },
  { title: 'latest version deleted', byHand: deleted, reports: allAre('deleted', 'ok failure'), reason: 'vault kv undelete -mount=shop -versions=1' },
  { title: 'deleted and old', byHand: deleted, days: 31, reports: allAre('deleted', 'failure failure'), reason: 'is deleted' },
  { title: 'deleted and restored', byHand: (call) => deleted(call).then(() => call('POST', 'undelete', { versions: [1] })), reports: ['fresh', 'existed', 'fresh', 'ok ok'] },
  { title: 'latest version destroyed', byHand: (call) => call('POST', 'destroy', { versions: [1] }), reports: allAre('destroyed', 'ok failure'), reason: '--replace' },
  { title: 'earlier version destroyed', byHand: (call) => call('PATCH', 'data', { data: {} }).then(() => call('POST', 'destroy', { versions: [1] })), reports: ['fresh', 'existed', 'fresh', 'ok ok'] },
  { title: 'scheduled for deletion', byHand: scheduled, reports: ['due soon', 'existed', 'due soon', 'ok warning'], reason: 'delete_version_after' },
  { title: 'deleted by its schedule', byHand: scheduled, days: 3, reports: ['deleted', 'existed', 'deleted', 'ok failure'], reason: 'is deleted' },
  { title: 'written by somebody else, in part', byHand: put({ key: 'theirs' }), reports: ['incomplete', 'seeded', 'fresh', 'ok failure'], reason: 'lacks url, at', changed: ['at', 'url'] },
  { title: 'written by somebody else, empty', byHand: put({}), reports: ['incomplete', 'seeded', 'fresh', 'ok failure'], reason: 'lacks key, url, at', changed: all },
  { title: 'an extra field', byHand: (call) => call('PATCH', 'data', { data: { theirs: { nested: 1 } } }), reports: ['fresh', 'existed', 'fresh', 'ok ok'], reason: 'undeclared fields, which rotate drops: theirs' },
  { title: 'labels replaced by somebody else', byHand: (call) => call('POST', 'metadata', { custom_metadata: { a: 'b' } }), reports: allAre('failed', 'ok ok'), reason: 'Apply qa-tenant-shop again' },
  { title: 'check-and-set required', byHand: (call) => call('POST', 'metadata', { cas_required: true }), days: 30, reports: ['overdue', 'existed', 'rotated', 'failure ok'], changed: ['at', 'key'] },
  { title: 'generated field added', now: added, reports: ['incomplete', 'seeded', 'fresh', 'ok failure'], reason: 'lacks more. Run seed', changed: ['more'] },
  { title: 'asked field added, without an answer', now: addedAsked, reports: allAre('incomplete', 'ok failure'), reason: 'lacks more, pin' },
  { title: 'field added, not applied', now: added, applied: false, reports: ['fresh', 'existed', 'fresh', 'ok failure'], reason: 'another declaration in Vault' },
  { title: 'field removed', now: shorter, reports: ['fresh', 'existed', 'fresh', 'ok ok'], reason: 'which rotate drops: url' },
  { title: 'field removed, overdue', now: shorter, days: 30, reports: ['overdue', 'existed', 'rotated', 'failure ok'], reason: 'drops: url', changed: all },
  { title: 'text changed, overdue', now: { fields: { ...fields, url: text('https://b.test') } }, days: 30, reports: ['overdue', 'existed', 'rotated', 'failure ok'], changed: all },
  { title: 'generated field now asked, overdue', now: { fields: { ...fields, key: asked } }, days: 30, reports: ['overdue', 'existed', 'overdue', 'failure ok'] },
  { title: 'period shortened', now: { rotation: Duration.days(10) }, days: 10, reports: ['overdue', 'existed', 'rotated', 'failure ok'], changed: ['at', 'key'] },
  { title: 'period extended', now: { rotation: Duration.days(90) }, days: 31, reports: ['fresh', 'existed', 'fresh', 'ok ok'] },
];

async function scheduled(call: Call): Promise<void> {
  await call('POST', 'metadata', { delete_version_after: '48h' });
  await call('PATCH', 'data', { data: {} });
}

/** Secrets for the tests beside the table, by name. */
export const others: Readonly<Record<string, Pick<Row, 'before' | 'now'>>> = {
  answered: { now: addedAsked },
  raced: { now: added },
  retyped: { now: { fields: { ...fields, url: text('https://b.test'), key: asked } } },
  destroyed: {},
  manual: {},
  auto: { before: { autoRotate: true } },
  'auto-slow': { before: { autoRotate: true, rotation: Duration.days(90) } },
  'auto-deleted': { before: { autoRotate: true, rotation: Duration.days(60) } },
};
