/** Free-text answers, and the points that the lecturer has given them. */
import { Hash64 } from '../../sim-core/base/hash.ts';
import type { GradedClass, GradedQuestion, Mark } from './graded-class.ts';

/** From 0 to 1, by `toTextKey`. */
export type TextCredits = Readonly<Record<string, number>>;

export interface FreeText {
  readonly heading: string;
  /** '' if the pack has none. */
  readonly model: string;
  /** `row` is the index of the student. */
  readonly texts: readonly { readonly row: number; readonly text: string; readonly key: string }[];
}

/** Lists the answers that a person has to mark, by question. */
export function listFreeText({ asked, students }: GradedClass): readonly FreeText[] {
  return asked.flatMap((question, column) => {
    const found = students.flatMap(({ marks }, row) => {
      const marked = marks[column] ?? null;
      return marked && isForPerson(marked) ? { row, marked } : [];
    });
    const first = found[0]?.marked;
    if (!first) return [];
    const heading = `Free-text answers to question ${column + 1}: ${first.ask}`;
    const texts = found.map(({ row, marked: { said } }) => {
      return { row, text: said, key: toTextKey(question, said) };
    });
    return { heading, model: first.right, texts };
  });
}

/** Turns the lecturer's points into marks. Equal texts get equal points. */
export function applyTextCredits(graded: GradedClass, credits: TextCredits): GradedClass {
  const students = graded.students.map((student) => {
    const marks = graded.asked.map((question, column): Mark | null => {
      const marked = student.marks[column] ?? null;
      if (!marked || !isForPerson(marked)) return marked;
      const credit = credits[toTextKey(question, marked.said)];
      if (credit === undefined) return marked;
      return { ...marked, mark: credit === 1 ? 'right' : 'wrong', credit, isByHand: true };
    });
    return { ...student, marks };
  });
  return { ...graded, students };
}

/** Also true for a choice that the course cannot mark. */
export function isForPerson({ mark, said, code, isByHand }: Mark): boolean {
  return isByHand === true || (mark === 'unread' && said !== '' && !code);
}

/** A hash keeps the students' words out of the browser's storage. */
function toTextKey({ id }: GradedQuestion, text: string): string {
  const hash = new Hash64();
  for (const character of text) hash.word(character.codePointAt(0) ?? 0);
  return `${id} ${hash.digest()}`;
}
