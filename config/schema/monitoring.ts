import { z } from 'zod';
import { shown } from '../../constructs/explain';
import { url } from '../../constructs/formats';
import { alertRoutes } from '../../constructs/monitoring/alert-routes';

export const monitoring = z.union(
  [
    z.literal(false),
    z.strictObject({
      /** Size of the volume for metrics, 1 to 16384. @default 20 */
      storageGiB: z.int().min(1).max(16_384).default(20),
      /** Memory of Prometheus, at least 256. @default 1024 */
      memoryMiB: z.int().min(256).default(1024),
      /** Whether Grafana shows the dashboards. @default true */
      grafana: z.boolean().default(true),
      /** Receivers of alerts, by severity: `{ critical: { slack: 'platform-alerts' } }`. @default - none: alerts are only shown */
      routes: alertRoutes.default({}),
      /** URL of docs/alerts.md. @default - `alertsPage` of the organization */
      alertsPage: url.optional(),
    }),
  ],
  { error: ({ input }) => `${shown(input)} is not possible here. Write false to leave monitoring out, or an object.` },
);
