/** The most common wrong answers of a class. Code and sketches have their own reports. */
import type { GradedQuestion, GradedStudent, Misconception } from './graded-class.ts';

const MAX_MISCONCEPTIONS = 3;

export function findMisconceptions(
  students: readonly GradedStudent[],
  asked: readonly GradedQuestion[],
): readonly Misconception[] {
  const found = new Map<string, Misconception>();
  for (const { marks } of students) {
    for (const [index, marked] of marks.entries()) {
      const question = asked[index];
      if (!question || marked?.mark !== 'wrong' || marked.code || marked.sketches) continue;
      const key = `${index} ${marked.key}`;
      const before = found.get(key) ?? { question, column: index, marked, students: 0, sure: 0 };
      const sure = before.sure + Number(marked.isSure ?? false);
      found.set(key, { ...before, students: before.students + 1, sure });
    }
  }
  return [...found.values()]
    .toSorted((a, b) => b.students - a.students || b.sure - a.sure)
    .slice(0, MAX_MISCONCEPTIONS);
}
