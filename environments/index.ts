import { dev } from './dev';
import { dr } from './dr';
import { local } from './local';
import { prod } from './prod';
import { staging } from './staging';

/** In the order in which pipelines apply them. */
const all = [local, dev, staging, prod, dr];

export { all as environments };
