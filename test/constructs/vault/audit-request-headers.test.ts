import { AuditRequestHeaders } from '../../../constructs/vault/audit-request-headers';
import { Template } from '../../template';

const headers = (...names: readonly string[]) =>
  Template.of((stack) => {
    new AuditRequestHeaders(stack, 'headers', names);
  });

test('headers are in plain text in the audit log, so that a search finds them', () => {
  const recorded = headers('x-request-id', 'traceparent').resources('vault_audit_request_header');
  expect(Object.fromEntries(recorded.map(({ name, hmac }) => [name, hmac]))).toEqual({
    'x-request-id': false,
    traceparent: false,
  });
});
