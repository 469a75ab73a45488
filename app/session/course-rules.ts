/**
 * The rules by which the open course hides and withholds parts of a run. Most visits have no
 * course, so their code (`courses/rules.ts`) loads only when one is open.
 */
import type { RunPayload } from '../../sim-core/run/display/display-run.ts';
import type { ParsedLink } from '../../sim-core/spec/link.ts';
import type { PartialSpec, RunSpec } from '../../sim-core/spec/spec.ts';
import { reportPageError } from '../ui/failures/page-error.ts';
import { createStore } from '../ui/page/state.ts';
import type { CoursePlace } from './answers/shown-answers.ts';
import { course } from './course.ts';
import type { PageProblem } from './current.ts';

export interface CourseRules {
  resumeCourse(link: ParsedLink): void;
  applyCourseHiding(shown: RunPayload): RunPayload;
  withholdsAnswer(spec: RunSpec): boolean;
  withholdsRun(spec: PartialSpec): boolean;
  findRefusal(spec: PartialSpec): PageProblem | null;
  findLinkRefusal(hash: string, link: ParsedLink): PageProblem | null;
  findEntitledPlace(spec: RunSpec): CoursePlace | null;
}

/** Null until a course has been open. */
export const courseRules = createStore<CourseRules | null>(() => null);

let importRules: (() => Promise<CourseRules>) | null = null;

/** Sets the function that loads the rules, and calls it whenever a course needs them. */
export function onCourseRules(load: () => Promise<CourseRules>): void {
  importRules = load;
  const prepare = (): void => void loadCourseRules().catch(reportPageError);
  course.subscribe(prepare);
  prepare();
}

export function lacksCourseRules(): boolean {
  return course.getState().open !== null && courseRules.getState() === null;
}

export async function loadCourseRules(): Promise<void> {
  if (importRules && lacksCourseRules()) courseRules.setState(await importRules(), true);
}
