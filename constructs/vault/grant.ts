export { contradiction } from './grant-to';
export { Grant } from './principal';
