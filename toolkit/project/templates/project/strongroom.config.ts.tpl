import { defineConfig } from 'strongroom';
import { environments } from './environments';
import { organization } from './environments/organization';
import { tenants } from './tenants';

// Your waivers, guardrails, versions and extra stacks belong here too.
export default defineConfig({ organization, environments, tenants });
