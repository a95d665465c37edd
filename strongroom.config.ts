import { defineConfig } from 'strongroom';
import { environments } from './environments';
import { organization } from './environments/organization';
import { tenants } from './tenants';

export default defineConfig({ organization, environments, tenants, pipelines: ['github', 'gitlab'] });
