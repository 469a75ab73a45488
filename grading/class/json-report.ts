/** The class as the JSON of `grade --json`. */
import { ENGINE_FORMAT } from '../../sim-core/base/engine-format.ts';
import type { GradedClass, GradedCode, GradedStudent } from './graded-class.ts';
import { hasSketches, listMissedCells } from './sketch-summary.ts';
import { computePoints, computeScore, getCredit } from './summary.ts';

export function toJsonReport(graded: GradedClass): object {
  const { title, asked, students, commonest, unreadable, isOneAssignment } = graded;
  return {
    title,
    engine: ENGINE_FORMAT,
    isPartial: students.some(({ isGraded }) => !isGraded),
    questions: asked,
    students: students.map((student) => ({
      ...toJsonStudent(student, isOneAssignment),
      ...(hasSketches(graded) && toJsonCredit(student)),
    })),
    commonest: commonest.map(({ question: { id, variant }, marked, students, sure }) => {
      const { ask, said, right, link } = marked;
      return { id, variant, ask, said, right, link, students, sure };
    }),
    ...(hasSketches(graded) && { missed: listMissedCells(graded) }),
    unreadable,
    levels: graded.levels,
  };
}

function toJsonStudent(student: GradedStudent, isOneAssignment: boolean): object {
  const { name, called, id, email, files, saved, otherEngines, isGraded, marks, flags } = student;
  const code = marks.map((marked) => (marked?.code ? toJsonCode(marked.code) : null));
  return {
    name,
    called,
    id,
    email,
    files,
    saved,
    otherEngines,
    isGraded,
    ...computeScore(student),
    ...(!isGraded && { right: null }),
    marks: marks.map((marked) => marked?.mark ?? null),
    said: marks.map((marked) => marked?.said ?? null),
    ...(isOneAssignment && { failure: code[0]?.failure ?? null }),
    flags,
    reasons: marks.map((marked) => marked?.reason ?? null),
    code,
  };
}

function toJsonCredit(student: GradedStudent): object {
  const { marks } = student;
  return {
    points: student.isGraded ? computePoints(student) : null,
    credits: marks.map((marked) => (marked && marked.mark !== 'unread' ? getCredit(marked) : null)),
    sketches: marks.map((marked) => marked?.sketches ?? null),
  };
}

function toJsonCode({ from, sentence, failure, checked, reproduce }: GradedCode) {
  return { from, sentence, failure: failure && { ...failure, reproduce }, checked };
}
