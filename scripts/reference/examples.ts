import type ts from 'typescript';
import { publicConstructFiles } from '../public-constructs';
import { docstringOf, pathOf, root, type Source } from './source';

/** The constructs of the platform that are useful alone. The other classes in constructs/ are plumbing of Strongroom's stacks. */
const platform = [
  ...['Network', 'FlowLogs', 'VpcEndpoints'],
  ...['Cluster', 'NodeAddOns', 'PodAddOns', 'NodeRole', 'NodeGroup', 'VolumeKey'],
  ...['UnsealKey', 'RecoveryShares', 'SnapshotStore', 'StateBucket'],
  ...['EncryptedStorageClass', 'RestrictedNamespace', 'CertManager', 'VaultSecretsOperator', 'OperatorCache'],
  ...['VaultServer', 'ListenerCertificate', 'PublishedCa', 'DisruptionBudget', 'InternalLoadBalancer', 'SnapshotJob'],
  ...['AuditDevices', 'AuditRequestHeaders', 'RaftAutopilot', 'RateLimits'],
];

/** Returns the classes, functions and constants that a file exports. */
export const valuesOf = (source: Source, file: string): readonly ts.Symbol[] =>
  source.exportsOf(file).filter((symbol) => symbol.valueDeclaration);

export function platformConstructs(source: Source): readonly ts.Symbol[] {
  const all = publicConstructFiles(root).flatMap((file) => valuesOf(source, file));
  return platform.map((name) => {
    const found = all.find((symbol) => symbol.name === name);
    if (!found)
      throw new Error(`No file in constructs/ exports ${name}. Remove it from scripts/reference/examples.ts.`);
    return found;
  });
}

/** @throws Error if the docstring has no `@example`. */
export function exampleOf(source: Source, symbol: ts.Symbol): string {
  const example = docstringOf(source, symbol).tag('example');
  if (example) return example;
  throw new Error(`${pathOf(symbol.valueDeclaration!)}: ${symbol.name} is public. Add an @example to its docstring.`);
}
