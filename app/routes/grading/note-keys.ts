/** A table of marks shows the key of each answered question, also to a student who opens it. */
import type { GradedClass } from '../../../grading/class/graded-class.ts';
import { solveText } from '../../../sim-core/sketches/solve-text.ts';
import { decodeLink } from '../../../sim-core/spec/decode-link.ts';
import { writeProtocolLink } from '../../../sim-core/teaching/code-step.ts';
import { fullName, type Pack } from '../../../sim-core/teaching/pack.ts';
import { hasPlayed, notebook } from '../../session/answers/notebook.ts';
import { getRunTopic, noteShown } from '../../session/answers/shown-answers.ts';
import { noteShownSketch } from '../../session/answers/shown-sketches.ts';

export function noteShownKeys({ asked, students }: GradedClass, packs: readonly Pack[]): void {
  const marks = students.flatMap((student) => student.marks);
  const sketches = marks.flatMap((mark) => mark?.sketches ?? []);
  for (const text of new Set(sketches.flatMap((sketch) => sketch?.text ?? []))) {
    const solved = solveText(text, {});
    if (solved.ok) noteShownSketch(solved.value);
  }
  for (const [column, { id }] of asked.entries()) {
    // A student who grades their own answer to a lesson learns nothing about its other steps.
    const isNew = !hasPlayed(notebook.getState(), id);
    if (isNew && students.some((one) => one.marks[column]?.link)) noteShown(findTopic(id, packs));
  }
}

/** The topic of a built-in lesson or challenge is its id. */
function findTopic(id: string, packs: readonly Pack[]): string {
  for (const pack of packs) {
    const own = pack.steps.filter((step) => 'protocol' in step);
    const step = own.find((one) => fullName(pack, one) === id);
    const link = step && decodeLink(writeProtocolLink(step));
    if (link?.ok) return getRunTopic(link.value.spec);
  }
  return id;
}
