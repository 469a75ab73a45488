/** Marking of a class's sketches, with a flag for each text that is changed or was misread. */
import { count } from '../../sim-core/base/text/format.ts';
import { FORMERLY_MISREAD } from '../../sim-core/sketches/former-reading.ts';
import { computeCredit, createSketchMarker } from '../../sim-core/teaching/mark-sketches.ts';
import type { Difference, SketchMarks } from '../../sim-core/teaching/mark-sketches.ts';
import type { Student } from '../downloads/owners/list-students.ts';
import type { Mark } from './graded-class.ts';
import type { SketchQuestion } from './questions.ts';
import { describeCells } from './sketch-summary.ts';

/** Returns the marker of one column. A student who answered none of its sketches gets no mark. */
export function createColumnMarker(question: SketchQuestion): (student: Student) => Mark | null {
  const markSketches = createSketchMarker(question.step);
  return ({ answers }) => {
    const sketches = markSketches(question.listAnswers(answers));
    if (sketches.every((one) => one === null)) return null;
    const credit = computeCredit(sketches);
    const said = sketches.map(describeCells).join('; ');
    const mark = credit === 1 ? 'right' : 'wrong';
    return { mark, ask: question.title, said, right: '', key: '', link: null, sketches, credit };
  };
}

const CORRECTED = `${FORMERLY_MISREAD} Its answers and the corrected ones both count as right.`;

const OUTCOMES: Readonly<Record<Difference, string>> = {
  changed: 'It is marked as submitted.',
  unreadable: 'It cannot be marked, and counts as zero.',
  'other-kind': 'It is another kind of sketch, and counts as zero.',
  repeated: 'It repeats another sketch of the set, and counts as zero.',
};

/**
 * A text that many students share comes from an earlier copy of the course. One that nobody shares
 * may be the student's own.
 * @param table the marks of the whole class, which include `marks`
 */
export function flagSketches(
  marks: readonly (Mark | null)[],
  table: readonly (readonly (Mark | null)[])[],
): readonly string[] {
  return marks.flatMap((marked, column) => {
    const sketches: SketchMarks = marked?.sketches ?? [];
    return sketches.flatMap((sketch, index) => {
      if (!sketch) return [];
      const { text, difference, isCorrected } = sketch;
      const where = `Question ${column + 1}${sketches.length > 1 ? `, sketch ${index + 1}` : ''}`;
      const corrected = isCorrected ? [`${where}: ${CORRECTED}`] : [];
      if (!difference) return corrected;
      const others =
        table.filter((row) => row[column]?.sketches?.[index]?.text === text).length - 1;
      const who = others === 0 ? 'no other student' : count(others, 'other student');
      const what = `the text is not the course’s, and ${who} handed it in.`;
      return [`${where}: ${what} ${OUTCOMES[difference]}`, ...corrected];
    });
  });
}
