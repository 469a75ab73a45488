/** The page's side of the class job. */
import { gradeClass } from '../../../grading/class/grade-class.ts';
import type { FrontEnd, GradingLibrary } from '../../../grading/class/request.ts';
import { describeUnreadable } from '../../../grading/downloads/warnings.ts';
import { CHALLENGES } from '../../../scenarios/challenges/all.ts';
import { loadLessons, loadScenariosFor } from '../../../scenarios/load.ts';
import { quoteArgument } from '../../../sim-core/base/text/shell.ts';
import { packCode } from '../../../sim-core/spec/protocol-code.ts';
import { PROTOCOL_ID } from '../../../sim-core/spec/protocol-link.ts';
import { gradeInWorkers } from '../grade-in-workers.ts';
import { listItems } from './list-items.ts';
import type { ClassResponse, GradeRequest } from './messages.ts';

const LIBRARY: Omit<GradingLibrary, 'lessons'> = {
  challenges: CHALLENGES,
  load: loadScenariosFor,
  grade: async (attempt) =>
    (await import('../../../scenarios/challenges/load.ts')).gradeSubmission(attempt),
};

const ADVICE: FrontEnd['advice'] = {
  forCode: 'Choose its assignment, or a course that has it, under “Grade against”.',
  forAnswers: 'Choose their course under “Grade against”.',
  forPack: 'Open the course’s file, and choose the course under “Grade against”.',
};

export async function grade(
  { files, subject, starters, workers, level, known }: GradeRequest,
  respond: (response: ClassResponse) => void,
  signal: AbortSignal,
): Promise<ClassResponse> {
  const graded = await gradeClass(listItems(files), subject, {
    library: { ...LIBRARY, lessons: await loadLessons() },
    gradeAll: gradeInWorkers(workers, signal, known),
    level,
    signal,
    options: { showsSteps: true },
    isTrusted: false,
    advice: ADVICE,
    readStarter: async (id) => starters[id] ?? '',
    reproduce({ source }) {
      if (!('assignment' in subject && 'id' in subject.assignment)) return null;
      const link = quoteArgument(`#/${PROTOCOL_ID}?code=${packCode(source)}`);
      return `node lightcone grade ${link} --assignment ${subject.assignment.id} --steps`;
    },
    onProgress: (progress) => respond({ type: 'progress', ...progress }),
  });
  return { type: 'graded', graded, unreadable: graded.unreadable.map(describeUnreadable), known };
}
