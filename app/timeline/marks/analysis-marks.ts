/** The marks of “Why?”, edits, comparisons and races. Their stand-ins are in `deferred.ts`. */
import { installed } from './deferred.ts';
import { causes } from './causes.ts';
import { previousRun } from './previous-run.ts';
import { races } from './races/races.ts';
import { divergence } from './divergence.ts';

export function installAnalysisMarks(): void {
  const marks: typeof installed = { causes, previousRun, divergence, races };
  Object.assign(installed, marks);
}
