// For environments that import this type from here.
export type { EnvironmentInput } from 'strongroom';
