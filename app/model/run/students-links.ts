/** The links that students get of a user's protocol. They hold its students' copy. */
import { ok, type Result } from '../../../sim-core/base/result.ts';
import type { Lesson } from '../../../sim-core/lesson/lesson.ts';
import { writeLink, type LinkView } from '../../../sim-core/spec/link.ts';
import { packCode, unpackCode } from '../../../sim-core/spec/protocol-code.ts';
import { getCodeFormat, PROTOCOL_ID, upgradeCode } from '../../../sim-core/spec/protocol-link.ts';
import { toStarter, toStudentsCopy } from '../../../sim-core/teaching/students-copy.ts';

export interface StudentsLinks {
  /** The packed students' copy. */
  readonly code: string;
  /** True if the copy lacks something that the source has. */
  readonly hasSolution: boolean;
  /** Each link is null if the file does not declare its subject. */
  readonly lesson: string | null;
  readonly assignment: string | null;
}

/** True for a user's protocol with a setting, a question or steps. */
export function declaresLesson({ code, setting, hasQuestion, variants }: Lesson): boolean {
  const hasSteps = variants.some(({ story }) => story.length > 0);
  return code !== undefined && (setting !== undefined || hasQuestion === true || hasSteps);
}

export function isForTeaching(lesson: Lesson): boolean {
  return declaresLesson(lesson) || lesson.assignment !== undefined;
}

/** Fails if the markers of the solution have an error. */
export function getStudentsLinks(lesson: Lesson): Result<StudentsLinks> {
  const source = unpackCode(lesson.code ?? '');
  if (!source.ok) return source;
  const copy = (lesson.assignment ? toStarter : toStudentsCopy)(source.value);
  if (!copy.ok) return copy;
  // The lesson keeps the rules of the run on the screen. An assignment always has today's.
  const code = packCode(copy.value, getCodeFormat(lesson.code ?? ''));
  return ok({
    code,
    hasSolution: copy.value !== source.value,
    lesson: declaresLesson(lesson) ? linkToCode(code, { ask: true }) : null,
    assignment: lesson.assignment ? linkToAssignment(code) : null,
  });
}

/** Returns the link of the code's default run. */
export function linkToCode(code: string, view: LinkView = {}): string {
  const spec = { scenario: PROTOCOL_ID, code, parameters: {}, interventions: [] };
  return writeLink({ spec, view });
}

export function linkToAssignment(code: string): string {
  return `#/assignments?code=${upgradeCode(code)}`;
}
