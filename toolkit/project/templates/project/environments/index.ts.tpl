import { __ENVIRONMENT_CONSTANT__ } from './__ENVIRONMENT__';

/** In the order in which pipelines apply them. */
const all = [__ENVIRONMENT_CONSTANT__];

export { all as environments };
