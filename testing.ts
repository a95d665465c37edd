// The import `strongroom/testing`: what the tests of a project ask about its environments.
export { TestedEnvironment, type TestedFinding } from './checks/tested-environment';
export type { Operation } from './constructs/vault/acl/operations';
