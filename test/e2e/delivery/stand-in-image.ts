import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { local } from '../../../environments/local';
import type { Recipe } from '../../../region/images/images';

const registry = `${local.account}.dkr.ecr.${local.region}.amazonaws.com`;
const source = (file: string) => readFileSync(join(__dirname, file), 'utf8');
const shop = ['user-service', 'payment-service', 'notification-service', 'admin-service', 'legacy-app', 'sample-app'];

/** One image, under the names of all applications of the tenants. */
export const standIn: Recipe = {
  name: `${registry}/myapp:1.0.0`,
  aliases: [
    ...shop.map((app) => `ecommerce/${app}:v1.2.0`),
    ...['milk-tracker', 'delivery-service', 'payment-service'].map((app) => `smart-dairy/${app}:v2.1.0`),
    'kgc/sidecar:v1.0.0',
  ].map((name) => `${registry}/${name}`),
  packages: ['python3-psycopg2', 'busybox-static'],
  scripts: {
    '/app/stand-in': source('stand-in.py'),
    '/app/customer.py': source('customer.py'),
    '/app/direct_client.py': source('../../../examples/direct-client.py'),
  },
  config: { Entrypoint: ['/app/stand-in'], User: '65532:65532' },
};
