import type { Stage } from 'strongroom';

/** Applications. Each has its own namespace, and a service account with its name. */
export const applications = ['milk-tracker', 'delivery-service', 'payment-service', 'notification-service'] as const;
export type Application = (typeof applications)[number];

/** Adds the stage to a name, except in production. `test` is not a stage of applications: only pipelines use it. */
export function named(name: string, stage: Stage | 'test'): string {
  return stage === 'prod' ? name : `${name}-${stage}`;
}

/** The same for names in databases, where a dash would need quotes. */
export function inSql(name: string, stage: Stage | 'test'): string {
  return named(name, stage).replaceAll('-', '_');
}

/** Namespaces of all applications at these stages. */
export function dairyNamespaces(...stages: readonly Stage[]): string[] {
  return stages.flatMap((stage) => applications.map((app) => named(app, stage)));
}
