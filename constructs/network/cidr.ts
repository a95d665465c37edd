import { BlockList, isIPv4 } from 'node:net';
import { UserError } from '../user-error';

/** Whether `text` is an IPv4 CIDR block with all host bits zero, as AWS requires. */
export function isCidr(text: string): boolean {
  const [address = '', prefix = '', ...rest] = text.split('/');
  if (rest.length > 0 || !isIPv4(address) || !/^(\d|[12]\d|3[0-2])$/.test(prefix)) return false;
  return toNumber(address) % 2 ** (32 - Number(prefix)) === 0;
}

/** Number of addresses in `block`, including the five that AWS reserves in each subnet. */
export function hostCount(block: string): number {
  return 2 ** (32 - prefixOf(block));
}

export function prefixOf(block: string): number {
  return parse(block).prefix;
}

/** Whether `block` is in a range for private networks (RFC 1918). */
export function isPrivate(block: string): boolean {
  return ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16'].some((range) => isWithin(block, range));
}

export function overlap(a: string, b: string): boolean {
  return contains(a, b) || contains(b, a);
}

/** Whether all addresses of `inner` are also in `outer`. */
export function isWithin(inner: string, outer: string): boolean {
  return parse(inner).prefix >= parse(outer).prefix && contains(outer, inner);
}

/**
 * Computes what Terraform's `cidrsubnet` does, so that guardrails and reviewers see addresses instead of function calls.
 *
 * @param newBits Number of bits by which the prefix of the result is longer.
 * @param index Position of the result among the subnets of this size.
 * @throws UserError if `block` has no such subnet.
 */
export function subnetOf(block: string, newBits: number, index: number): string {
  const { address, prefix } = parse(block);
  if (index >= 2 ** newBits || prefix + newBits > 32) {
    throw new UserError(`${block} has no subnet ${index} of /${prefix + newBits}. Use a larger block.`);
  }
  return `${toText(address + index * 2 ** (32 - prefix - newBits))}/${prefix + newBits}`;
}

function contains(outer: string, inner: string): boolean {
  const block = new BlockList();
  const { address, prefix } = parse(outer);
  block.addSubnet(toText(address), prefix);
  return block.check(toText(parse(inner).address));
}

function parse(block: string): { address: number; prefix: number } {
  const [address = '', prefix = ''] = block.split('/');
  return { address: toNumber(address), prefix: Number(prefix) };
}

function toNumber(address: string): number {
  return address.split('.').reduce((sum, byte) => sum * 256 + Number(byte), 0);
}

function toText(address: number): string {
  return [24, 16, 8, 0].map((shift) => Math.floor(address / 2 ** shift) % 256).join('.');
}
