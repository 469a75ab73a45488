/** The marks of “Why?”, of an edit and of races. The diagram reaches them through `deferred.ts`. */
import { installed } from './deferred.ts';
import { causes } from './causes.ts';
import { previousRun } from './previous-run.ts';
import { races } from './races/races.ts';

export function installAnalysisMarks(): void {
  const marks: typeof installed = { causes, previousRun, races };
  Object.assign(installed, marks);
}
