import { builtInWaivers } from '../../../checks/guardrails/built-in-waivers';
import { check } from '../../../checks/guardrails/check';
import { validateWaivers } from '../../../checks/guardrails/waivers';
import type { Waiver } from '../../../config/waiver';
import { resource, stackOf } from './findings';

const today = '2026-11-22';
const waiver: Waiver = {
  rule: 'SR-KMS-01',
  at: 'prod-seal/unseal-key',
  reason: 'The material is imported, and rotated by hand every year',
  owner: 'platform-team',
  expires: '2027-06-30',
};
const checkov = { ...waiver, rule: 'CKV_AWS_18', at: '*' };
const refusal =
  (change: Partial<Waiver>, of = waiver) =>
  () =>
    validateWaivers([{ ...of, ...change }], today);

test("Strongroom's own waivers are valid", () => {
  expect(() => validateWaivers(builtInWaivers, new Date().toISOString().slice(0, 10))).not.toThrow();
});

test('a waiver is valid until the end of its last day', () => {
  expect(refusal({ expires: today })).not.toThrow();
  expect(refusal({ expires: '2026-11-21' })).toThrow(
    "Waiver of SR-KMS-01 at 'prod-seal/unseal-key': It expired on 2026-11-21. Fix the findings and delete the waiver, or agree on a later date with platform-team.",
  );
});

test('a waiver has a reason, an owner and a last day', () => {
  expect(refusal({ reason: ' ' })).toThrow('The reason or the owner is empty.');
  expect(refusal({ owner: '' })).toThrow('The reason or the owner is empty.');
  expect(refusal({ expires: 'never' })).toThrow("'never' is not a date. Write the last day as 2027-06-30.");
  expect(refusal({ expires: '2027-13-01' })).toThrow('is not a date');
});

test('a waiver names a rule that exists', () => {
  expect(refusal({ rule: 'SR-KMS-99' })).toThrow("There is no guardrail or Checkov check 'SR-KMS-99'.");
  expect(refusal({}, checkov)).not.toThrow();
  expect(refusal({ rule: 'CKV2_AWS_62' }, checkov)).not.toThrow();
});

test('a waiver of a Checkov check cannot name a path', () => {
  expect(refusal({ at: 'prod-network' }, checkov)).toThrow("Checkov cannot skip a check for 'prod-network' only.");
});

test('all mistakes are reported at once', () => {
  expect(() =>
    validateWaivers(
      [
        { ...waiver, owner: '' },
        { ...checkov, expires: 'never' },
      ],
      today,
    ),
  ).toThrow(/SR-KMS-01.*\n.*CKV_AWS_18/);
});

describe('a finding in prod-seal/unseal-key/Resource', () => {
  const config = {
    '//': { metadata: { path: 'prod-seal/unseal-key/Resource' } },
    lifecycle: { prevent_destroy: true },
  };
  const stack = stackOf(resource('aws_kms_key', config), 'seal');
  const ofRotation = (list: readonly Waiver[]) => {
    const { findings, waived, unused } = check([stack], list, today);
    return {
      found: findings.some(({ guardrail }) => guardrail.id === 'SR-KMS-01'),
      waived: waived.map((one) => one.waiver),
      unused,
    };
  };

  test.each(['prod-seal', 'prod-seal/unseal-key', '*-seal/unseal-key/Resource', 'prod-seal/*/Resource', '*'])(
    'is covered by a waiver at %s',
    (at) => {
      const covering = { ...waiver, at };
      expect(ofRotation([covering])).toEqual({ found: false, waived: [covering], unused: [] });
    },
  );

  test.each([
    'prod-sea',
    'dev-seal',
    'prod-seal/unseal',
    'prod-seal/unseal-key/Resource/more',
    '*/Resource',
    'prod.seal',
  ])('is not covered by one at %s, which is reported as unused', (at) => {
    const missing = { ...waiver, at };
    expect(ofRotation([missing])).toEqual({ found: true, waived: [], unused: [missing] });
  });

  test('is not covered by a waiver of another rule, or by an expired one', () => {
    const other = { ...waiver, rule: 'SR-VPC-01' };
    expect(ofRotation([other])).toEqual({ found: true, waived: [], unused: [other] });
    expect(ofRotation([{ ...waiver, expires: '2026-11-21' }]).found).toBe(true);
  });

  test('does not make a waiver of a Checkov check unused, because only Checkov can tell', () => {
    expect(ofRotation([checkov]).unused).toEqual([]);
  });
});
