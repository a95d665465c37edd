import { IPv4 } from 'ipaddr.js';
import { UserError } from '../user-error';

/** Whether `text` is an IPv4 CIDR block with all host bits zero, as AWS requires. */
export function isCidr(text: string): boolean {
  // Comparing the texts also refuses the other notations that the library reads, such as `10.1/16` and `010.0.0.0/8`.
  return IPv4.isValidCIDR(text) && text === `${IPv4.networkAddressFromCIDR(text)}/${prefixOf(text)}`;
}

/** Number of addresses in `block`, including the five that AWS reserves in each subnet. */
export function hostCount(block: string): number {
  return 2 ** (32 - prefixOf(block));
}

export function prefixOf(block: string): number {
  return Number(block.split('/')[1]);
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
  return prefixOf(inner) >= prefixOf(outer) && contains(outer, inner);
}

/**
 * Computes what Terraform's `cidrsubnet` does, so that guardrails and reviewers see addresses instead of function calls.
 *
 * @param newBits Number of bits by which the prefix of the result is longer.
 * @param index Position of the result among the subnets of this size.
 * @throws UserError if `block` has no such subnet.
 */
export function subnetOf(block: string, newBits: number, index: number): string {
  const [address, prefix] = IPv4.parseCIDR(block);
  if (index >= 2 ** newBits || prefix + newBits > 32) {
    throw new UserError(`${block} has no subnet ${index} of /${prefix + newBits}. Use a larger block.`);
  }
  const bytes = Buffer.from(address.toByteArray());
  bytes.writeUInt32BE(bytes.readUInt32BE() + index * 2 ** (32 - prefix - newBits));
  return `${bytes.join('.')}/${prefix + newBits}`;
}

/** Whether `outer` has the address of `inner`. False for tokens and invalid blocks, which schemas pass here too. */
function contains(outer: string, inner: string): boolean {
  if (!IPv4.isValidCIDR(outer) || !IPv4.isValidCIDR(inner)) return false;
  return IPv4.parseCIDR(inner)[0].match(IPv4.parseCIDR(outer));
}
