/** The open course's rules, for the code that loads before them. */
import type { CourseRules } from '../course-rules.ts';
import { applyCourseHiding } from './hiding.ts';
import { findEntitledPlace, findLinkRefusal, findRefusal } from './withholding.ts';
import { withholdsAnswer, withholdsRun } from './withholding.ts';

export const COURSE_RULES: CourseRules = {
  applyCourseHiding,
  withholdsAnswer,
  withholdsRun,
  findRefusal,
  findLinkRefusal,
  findEntitledPlace,
};
