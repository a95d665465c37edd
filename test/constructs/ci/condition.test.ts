import { type Condition, type Context, meets } from './condition';

/** Each test is an example of these pages. */
const guide = 'https://docs.aws.amazon.com/IAM/latest/UserGuide';
const operators = `${guide}/reference_policies_elements_condition_operators.html`;
const sets = `${guide}/reference_policies_condition_examples-multi-valued-context-keys.html`;

type Example = readonly [condition: Condition, context: Context, meets: boolean];

const jobCategory = { 'aws:PrincipalTag/job-category': 'iamuser-admin' };
const prefix = { 's3:prefix': ['', 'home/', 'home/?ob/*'] };
const topic = { 'aws:SourceArn': 'arn:aws:sns:us-east-2:123456789012:TOPIC-ID' };
const finance = { key: 'arn:aws:someservice:*:111122223333:finance/*' };
const store = { key: 'arn:aws:someservice:us-east-2:999999999999:store/abc:111122223333:finance/document.txt' };
const document = { key: 'arn:aws:someservice:us-east-2:111122223333:finance/document.txt' };
const types = { 'ec2:InstanceType': ['t1.*', 't2.*', 'm3.*'] };

test.each<Example>([
  [{ StringEquals: jobCategory }, jobCategory, true],
  [{ StringEquals: jobCategory }, { 'aws:principaltag/job-category': 'iamuser-admin' }, true],
  [{ StringEquals: jobCategory }, { 'aws:PrincipalTag/job-category': 'IAMUSER-ADMIN' }, false],
  [{ StringEquals: { 'aws:PrincipalTag/job-category': 'iamuser-*' } }, jobCategory, false],
  [{ StringEquals: jobCategory }, {}, false],
  [{ StringNotEquals: jobCategory }, jobCategory, false],
  [{ StringNotEquals: jobCategory }, {}, true],
  [{ StringLike: prefix }, { 's3:prefix': 'home/Bob/notes' }, true],
  [{ StringLike: prefix }, { 's3:prefix': 'home/Ann/notes' }, false],
  [{ StringNotLike: prefix }, { 's3:prefix': 'home/Bob/notes' }, false],
  [{ StringLike: finance }, store, true],
  [{ ArnLike: finance }, store, false],
  [{ ArnEquals: finance }, document, true],
  [{ ArnNotEquals: finance }, document, false],
  [{ ArnNotLike: finance }, store, true],
  [{ ArnEquals: topic }, topic, true],
  [{ ArnEquals: topic }, {}, false],
  [{ Bool: { 'aws:SecureTransport': 'false' } }, { 'aws:SecureTransport': 'false' }, true],
  [{ Bool: { 'aws:SecureTransport': 'false' } }, { 'aws:SecureTransport': 'true' }, false],
  [{ StringLikeIfExists: types }, {}, true],
  [{ StringLike: types }, {}, false],
  [{ StringLikeIfExists: types }, { 'ec2:InstanceType': 'm5.large' }, false],
  [{ Null: { 'aws:TokenIssueTime': 'true' } }, {}, true],
  [{ Null: { 'aws:TokenIssueTime': 'true' } }, { 'aws:TokenIssueTime': '2020-01-01T00:00:01Z' }, false],
  [{ Null: { 'aws:TokenIssueTime': 'false' } }, {}, false],
])(`${operators}: %j with %j is %s`, (condition, context, expected) => {
  expect(meets(context, condition)).toBe(expected);
});

const tags = (...keys: readonly string[]) => ({ 'aws:TagKeys': keys });

test.each<Example>([
  [{ 'ForAllValues:StringLike': tags('key1*') }, tags('key1:legal'), true],
  [{ 'ForAllValues:StringLike': tags('key1*') }, tags('key1:hr', 'key1:personnel'), true],
  [{ 'ForAllValues:StringLike': tags('key1*') }, tags('key1:hr', 'key2:audit'), false],
  [{ 'ForAllValues:StringLike': tags('key1*') }, {}, true],
  [{ 'ForAnyValue:StringLike': tags('key1*') }, tags('key1:hr', 'key2:audit'), true],
  [{ 'ForAnyValue:StringLike': tags('key1*') }, tags('key2:audit'), false],
  [{ 'ForAnyValue:StringLike': tags('key1*') }, {}, false],
])(`${sets}: %j with %j is %s`, (condition, context, expected) => {
  expect(meets(context, condition)).toBe(expected);
});

test(`${guide}/reference_policies_condition-logic-multiple-context-keys-or-values.html: all keys must match, by any of their values`, () => {
  const condition = {
    StringEquals: { 'aws:PrincipalTag/department': ['finance', 'hr', 'legal'], 'aws:PrincipalAccount': '123456789012' },
  };
  const context = { 'aws:PrincipalTag/department': 'hr', 'aws:PrincipalAccount': '123456789012' };
  expect(meets(context, condition)).toBe(true);
  expect(meets({ ...context, 'aws:PrincipalAccount': '444455556666' }, condition)).toBe(false);
});

test('an unknown operator is an error, and so are several values without a set operator', () => {
  expect(() => meets({}, { NumericLessThanEquals: { 's3:max-keys': '10' } })).toThrow('NumericLessThanEquals');
  expect(() => meets(tags('key1'), { StringEquals: tags('key1') })).toThrow('Use ForAnyValue');
});
