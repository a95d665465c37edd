/** Whether a path belongs to a secrets engine. Others configure Vault. */
export function isInEngine(path: string): boolean {
  return !/^(sys|auth|identity|cubbyhole)\//.test(path);
}
