/** Grading of one source in the current thread. */
import { gradeSource } from '../../grading/grade-source.ts';
import type { GradeTask } from '../../grading/task.ts';
import type { CodeGrade } from '../../sim-core/teaching/code-grade.ts';
import { throttleProgress } from '../terminal/terminal.ts';

export async function gradeInline(
  task: GradeTask,
  onText: (text: string) => void,
): Promise<CodeGrade> {
  const show = throttleProgress({ progress: onText });
  const { counterexample: _, ...grade } = await gradeSource(task, ({ text }) => text && show(text));
  return grade;
}
