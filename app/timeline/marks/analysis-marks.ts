/** The marks of “Why?” and of an edit. The diagram reaches them through `deferred.ts`. */
import { installed } from './deferred.ts';
import { causes } from './causes.ts';
import { previousRun } from './previous-run.ts';

export function installAnalysisMarks(): void {
  const marks: typeof installed = { causes, previousRun };
  Object.assign(installed, marks);
}
