import { stackOf } from '../checks/guardrails/findings';

test('elements have their Terraform address and construct path', () => {
  const stack = stackOf({
    resource: {
      aws_vpc: { main: { '//': { metadata: { path: 'prod-network/network/Resource' } }, cidr_block: '10.0.0.0/16' } },
      aws_subnet: { added: {} },
    },
    data: { aws_kms_key: { it: {} } },
    provider: { aws: [{ region: 'a' }, { region: 'b', alias: 'recovery' }] },
    terraform: { backend: { s3: { encrypt: true } } },
  });
  expect(stack.resources('aws_vpc')).toEqual([
    {
      type: 'aws_vpc',
      address: 'aws_vpc.main',
      path: 'prod-network/network/Resource',
      config: { cidr_block: '10.0.0.0/16' },
    },
  ]);
  expect(stack.resources('aws_subnet')).toMatchObject([{ address: 'aws_subnet.added', path: 'prod-network' }]);
  expect(stack.allData()).toMatchObject([{ address: 'data.aws_kms_key.it' }]);
  expect(stack.providers.map(({ address }) => address)).toEqual(['provider.aws', 'provider.aws.recovery']);
  expect(stack.backend).toMatchObject({ type: 's3', config: { encrypt: true } });
});
