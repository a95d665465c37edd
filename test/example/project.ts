import { join } from 'node:path';
import type { Environment } from '../../config/environment';
import { readEnvironments, readProject } from '../../config/project';
import { parseEnvironment as parse, readEnvironment as read } from '../../config/read-environment';
import config from '../../strongroom.config';

/** The example project in the root of this repository. */
export const example = readProject(config, join(__dirname, '../..'));

/** Reads environments with the organization and the tenants of the example project. */
export const loadEnvironments = (inputs: readonly unknown[] = config.environments) => readEnvironments(inputs, example);
export const parseEnvironment = (input: unknown): Environment => parse(input, example);
export const readEnvironment = (input: unknown) => read(input, example);
