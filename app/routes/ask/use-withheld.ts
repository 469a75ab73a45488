/** Whether the open course keeps the answer to the question on the screen. */
import { useStore } from 'zustand';
import type { QuestionState } from '../../model/run/question-state.ts';
import { course } from '../../session/course.ts';
import { withholdsAnswer } from '../../session/courses/withholding.ts';
import { notebook } from '../../session/answers/notebook.ts';

export function useWithheld({ whole }: QuestionState): boolean {
  useStore(course);
  return useStore(notebook, () => withholdsAnswer(whole.spec));
}
