import type { EnvironmentInput } from '../../../config/environment';

/** What `local` leaves out, and other environments have. Grafana and Falco stay out, because their images cannot be built from packages. */
export const wholePlatform = {
  monitoring: {
    grafana: false,
    storageGiB: 1,
    memoryMiB: 512,
    routes: { critical: { slack: 'critical' }, warning: { slack: 'warning' }, heartbeat: { slack: 'heartbeat' } },
  },
  // The tenant `gitops` would deliver the receivers of alerts, with an operator that only the part `delivery` has.
  tenants: ['ecommerce', 'kgc', 'smart-dairy'],
  backup: { retentionDays: 1 },
  admission: { enforcement: 'deny' },
  namespaces: {
    kgc: { owner: 'kgc', vault: true },
    production: { owner: 'myapp', callers: { 8080: ['kgc'] }, metricsPort: 9102 },
    staging: { owner: 'myapp' },
  },
} satisfies Partial<EnvironmentInput>;
