import { runSimulation } from '@cloud-copilot/iam-simulate';
import fc from 'fast-check';
import { policyJson } from '../../../../constructs/aws/policy';
import { applies, statementsOf } from '../../../../toolkit/deploy/preflight/existing/resource-policy';

const account = '111122223333';
const roleArn = `arn:aws:iam::${account}:role/ci`;
const session = `arn:aws:sts::${account}:assumed-role/ci/job`;
const bucket = 'arn:aws:s3:::acme.states';
const object = `${account}/a+b(c)/terraform.tfstate`;
const request = {
  roleArn,
  action: 's3:PutObject',
  resource: `${bucket}/${object}`,
  context: { 's3:x-amz-server-side-encryption': 'aws:kms' },
};
const known = { 'aws:PrincipalArn': roleArn, 'aws:PrincipalAccount': account, ...request.context };
const denial = { Effect: 'Deny', Principal: '*', Action: '*', Resource: '*' };
const answerTo = (fields) => applies(statementsOf(policyJson({ ...denial, ...fields }))[0]!, request);

/** Whether iam-simulate applies a denial to a role with a permissions boundary. */
async function isDenied(fields) {
  const policies = [{ name: 'all', policy: JSON.parse(policyJson({ Effect: 'Allow', Action: '*', Resource: '*' })) }];
  const simulation = {
    request: {
      principal: session,
      action: request.action,
      resource: { resource: request.resource, accountId: account },
      contextVariables: { ...known, 'aws:SecureTransport': 'true' },
    },
    identityPolicies: policies,
    permissionBoundaryPolicies: policies,
    resourcePolicy: JSON.parse(policyJson({ ...denial, ...fields })),
    serviceControlPolicies: [],
    resourceControlPolicies: [],
  };
  const result = await runSimulation(simulation, {});
  if (result.resultType === 'error') throw new Error(JSON.stringify([fields, result.errors]));
  return result.overallResult === 'ExplicitlyDenied';
}

/** A text, or a variant with a wildcard, a character of regular expressions, another case or a policy variable. */
const near = (text, prefix = '') =>
  fc
    .oneof(
      fc.constantFrom(text, text.toUpperCase(), text.replace(account, '${aws:PrincipalAccount}')),
      fc
        .tuple(fc.nat(text.length - 1), fc.nat(2), fc.constantFrom(...'**??.+x'))
        .map(([start, length, character]) => text.slice(0, start) + character + text.slice(start + length)),
    )
    .map((variant) => prefix + variant);
const oneOrMore = (value) => fc.oneof(value, fc.array(value, { minLength: 1, maxLength: 2 }));
const orNot = (name, values) =>
  fc.tuple(fc.constantFrom(name, `Not${name}`), values).map(([key, value]) => ({ [name]: undefined, [key]: value }));
const condition = (operators, key, value) =>
  fc
    .tuple(
      fc.constantFrom('', 'ForAnyValue:', 'ForAllValues:'),
      fc.constantFrom(...operators),
      fc.constantFrom('', 'IfExists'),
      fc.constantFrom(key, key.toUpperCase()),
      oneOrMore(value),
    )
    .map(([set, operator, suffix, name, values]) => ({ [set + operator + suffix]: { [name]: values } }));
const merged = (part) => fc.array(part, { minLength: 1, maxLength: 2 }).map((parts) => Object.assign({}, ...parts));

// iam-simulate splits an ARN at the colon inside a variable.
const accounts = near(account, 'arn:aws:iam::').filter((arn) => !arn.includes('$'));
const ofStrings = ['Equals', 'Like', 'EqualsIgnoreCase'].flatMap((name) => [`String${name}`, `StringNot${name}`]);
const conditions = fc.oneof(
  ...Object.entries(known).map(([key, value]) => condition(ofStrings, key, near(value))),
  condition(
    ['ArnEquals', 'ArnLike', 'ArnNotEquals', 'ArnNotLike'],
    'aws:PrincipalArn',
    fc.tuple(accounts, near('role/ci')).map((parts) => parts.join(':')),
  ),
  fc
    .tuple(fc.constantFrom('Bool', 'BoolIfExists', 'Null'), fc.constantFrom('true', 'false'))
    .map(([operator, value]) => ({ [operator]: { 'aws:SecureTransport': value } })),
);
const principals = fc.oneof(
  fc.constantFrom<unknown>('*', { Service: 'logs.amazonaws.com' }),
  fc.record({
    AWS: oneOrMore(
      fc.constantFrom('*', account, '444455556666', `arn:aws:iam::${account}:root`, roleArn, `${roleArn}-2`),
    ),
  }),
);
const elements = {
  actions: orNot('Action', oneOrMore(near('PutObject', 's3:').filter((action) => !/[.+]/.test(action)))),
  resources: orNot('Resource', oneOrMore(near(object, `${bucket}/`))),
  principals: orNot('Principal', principals),
  conditions: fc.record({ Condition: merged(conditions) }),
};
const whole = fc.tuple(...Object.values(elements)).map((parts) => Object.assign({}, ...parts));

test.each(Object.entries({ ...elements, 'whole statements': whole }))(
  'agrees with iam-simulate on %s',
  async (_, fields) => {
    const cases = fc.sample(fields, { seed: 1, numRuns: 200 });
    for (const given of cases)
      expect([given, answerTo(given)]).toEqual([given, (await isDenied(given)) ? 'yes' : 'no']);
    expect(new Set(cases.map(answerTo))).toEqual(new Set(['yes', 'no']));
  },
);

test.each([
  ['maybe', { Principal: { AWS: session } }],
  ['maybe', { Principal: { CanonicalUser: '79a59df9' } }],
  ['maybe', { Resource: `${bucket}/\${aws:PrincipalTag/team, 'none'}/*` }],
  ['maybe', { Resource: undefined, NotResource: `${bucket}/\${aws:userid}/*` }],
  ['no', { Resource: `${bucket}/home/\${aws:userid}/*` }],
  ['no', { Resource: `${bucket}/\${*}` }],
  ['maybe', { Condition: { StringNotEquals: { 'aws:PrincipalAccount': '${aws:SourceAccount}' } } }],
  ['maybe', { Condition: { ArnLike: { 'aws:PrincipalArn': '*:role/ci' } } }],
  ['maybe', { Condition: { NumericLessThan: { 's3:TlsVersion': 1.2 } } }],
  ['no', { Condition: { Null: { 'aws:SourceVpc': true }, Bool: { 'aws:SecureTransport': false } } }],
  ['no', { Effect: 'Allow', Principal: undefined, NotPrincipal: { AWS: roleArn } }],
])('answers %s for %j', (answer, fields) => {
  expect(answerTo(fields)).toBe(answer);
});

test('a policy without the version 2012-10-17 has no variables', () => {
  const policy = JSON.stringify({ Statement: { ...denial, Resource: `${bucket}/\${aws:PrincipalAccount}/*` } });
  expect(applies(statementsOf(policy)[0]!, request)).toBe('no');
});
