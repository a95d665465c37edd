import { Token } from 'cdktf';
import { hostCount, isCidr, isPrivate, isWithin, overlap, subnetOf } from '../../../constructs/network/cidr';

test.each(['10.0.0.0/16', '0.0.0.0/0', '192.168.1.1/32'])('%s is a CIDR block', (block) => {
  expect(isCidr(block)).toBe(true);
});

test.each(['10.0.0.0', '10.0.0.0/33', '10.0.0.1/16', '10.0.0/16', '10.0.0.0/16/1', '10.0.0.0/x', '::/0', ''])(
  "'%s' is not a CIDR block",
  (block) => {
    expect(isCidr(block)).toBe(false);
  },
);

test.each(['10.1/32', '010.0.0.0/8', '0xa.0.0.0/8', '167772160/8', '10.0.0.0/08', ' 10.0.0.0/8'])(
  "'%s' is in a notation that AWS refuses",
  (block) => {
    expect(isCidr(block)).toBe(false);
  },
);

test.each([
  ['10.0.0.0/16', '10.0.255.0/24', true],
  ['10.0.255.0/24', '10.0.0.0/16', true],
  ['10.0.0.0/16', '10.1.0.0/16', false],
  ['0.0.0.0/0', '172.20.0.0/16', true],
])('%s and %s overlap: %s', (a, b, expected) => {
  expect(overlap(a, b)).toBe(expected);
});

test('a block is within one that has all its addresses', () => {
  expect(isWithin('10.0.255.0/24', '10.0.0.0/16')).toBe(true);
  expect(isWithin('10.0.0.0/16', '10.0.0.0/16')).toBe(true);
  expect(isWithin('10.0.0.0/8', '10.0.0.0/16')).toBe(false);
  expect(isWithin('10.1.0.0/24', '10.0.0.0/16')).toBe(false);
});

test('RFC 1918 names the private ranges', () => {
  expect(['10.0.0.0/8', '172.31.0.0/16', '192.168.1.0/24'].every(isPrivate)).toBe(true);
  expect(['10.0.0.0/7', '172.32.0.0/16', '8.8.0.0/16'].some(isPrivate)).toBe(false);
});

test('subnetOf computes what cidrsubnet does in Terraform', () => {
  expect(subnetOf('10.0.0.0/16', 4, 2)).toBe('10.0.32.0/20');
  expect(subnetOf('10.0.0.0/16', 8, 52)).toBe('10.0.52.0/24');
  expect(subnetOf('192.168.0.0/20', 8, 255)).toBe('192.168.15.240/28');
  expect(hostCount('10.0.0.0/20')).toBe(4096);
});

test('a subnet outside the block is refused', () => {
  expect(() => subnetOf('10.0.0.0/16', 1, 2)).toThrow('10.0.0.0/16 has no subnet 2 of /17. Use a larger block.');
});

test.each([Token.asString({}), '10.0.0.300/24', ''])("'%s' is in no block, and has no block in it", (text) => {
  expect([isPrivate(text), isWithin('10.0.0.0/24', text), overlap(text, '0.0.0.0/0')]).toEqual([false, false, false]);
});
