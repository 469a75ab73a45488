/** The open course's rules, for the code that loads before them. */
import type { CourseRules } from '../course-rules.ts';
import { leaveCourse } from '../course.ts';
import { resumeCourse } from './enter-course.ts';
import { applyCourseHiding } from './hiding.ts';
import { packs } from './packs.ts';
import { findEntitledPlace, findLinkRefusal, findRefusal } from './withholding.ts';
import { withholdsAnswer, withholdsRun } from './withholding.ts';

export const COURSE_RULES: CourseRules = {
  resumeCourse,
  applyCourseHiding,
  withholdsAnswer,
  withholdsRun,
  findRefusal,
  findLinkRefusal,
  findEntitledPlace,
};

// A course that another tab removes ends in this tab too.
packs.subscribe(({ opened }, before) => {
  for (const { id } of before.opened) {
    if (!opened.some((pack) => pack.id === id)) leaveCourse(id);
  }
});
