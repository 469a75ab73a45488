/** The class job on a small course that has only the lecturer's own questions and a sketch. */
import type { StudentAnswer } from '../../../sim-core/teaching/answer.ts';
import type { Pack } from '../../../sim-core/teaching/pack.ts';
import { writeAnswers, type StudentAnswers } from '../../../sim-core/teaching/submission.ts';
import type { DownloadItem } from '../../downloads/readers/input.ts';
import { gradeClass } from '../grade-class.ts';
import type { GradedClass } from '../graded-class.ts';
import type { FrontEnd } from '../request.ts';

export const RACES: Pack = {
  id: 'races',
  title: 'Races',
  steps: [
    { question: 'which', ask: 'Which write fails?', choices: ['put', 'update'] },
    { question: 'why', ask: 'Why?' },
    { sketch: 'clocks', title: 'Clocks', rows: 'P: a b>m\nQ: c d<m\nask: lamport' },
  ],
  solutions: { which: { choice: 0 }, why: { text: 'The key exists.' } },
};

export const PUT = { question: 'races/which', choice: 0, text: 'put' };
export const UPDATE = { question: 'races/which', choice: 1, text: 'update' };
export const explain = (text: string): StudentAnswer => ({ question: 'races/why', text });

export function handIn(name: string, answers: StudentAnswers['answers'], day = '03-01'): string {
  return writeAnswers({ name, pack: 'races', saved: `2027-${day}T10:15:00Z`, answers });
}

export function gradeAnswers(
  items: readonly DownloadItem[],
  pack = RACES,
  overrides: Partial<FrontEnd> = {},
): Promise<GradedClass> {
  const refuse = () => Promise.reject(new Error('This course has no lessons and no code.'));
  const frontEnd: FrontEnd = {
    library: { lessons: [], challenges: [], load: refuse, grade: refuse },
    gradeAll: refuse,
    options: {},
    isTrusted: false,
    advice: { forCode: '', forAnswers: '', forPack: '' },
    readStarter: refuse,
    reproduce: () => null,
    onProgress: () => undefined,
  };
  return gradeClass(items, { pack }, { ...frontEnd, ...overrides });
}
