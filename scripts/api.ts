// Writes the API report, so that a pull request shows each change of what is public.
import { writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { libraryRoot } from '../config/library';
import { reportFile, reportOf } from './api/report';
import { Surface } from './api/surface';

console.error('Reading the types of the library');
writeFileSync(reportFile, reportOf(new Surface(libraryRoot)));
console.log(`Written: ${relative('.', reportFile)}`);
