import type { IConstruct } from 'constructs';

/** A likely mistake that Terraform accepts. It stops nothing. */
export type Warning = readonly [at: IConstruct, sentence: string];
