/** Lesson: TrueTime and commit wait. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/commit-wait',
  alsoCalled: ['Spanner', 'external consistency', 'clock uncertainty', 'strict serializability'],
  theme: 'agreement',
  level: 'advanced',
  question: 'Can a later transaction get an earlier timestamp?',
  reading: {
    title: 'Stephen Holiday, Notes on Spanner',
    url: 'https://stephenholiday.com/notes/spanner',
  },
  source: {
    document: 'Accounts of Corbett et al., Spanner (2012)',
    where: 'the start and commit wait rules',
  },
  text: [
    prose`TrueTime returns an interval, drawn as a bar, that contains true time. The *start rule*
      takes its latest end as the timestamp. The *commit wait rule* delays the reply until its
      earliest end has passed that timestamp.`,
    prose`The guarantee depends on the bound: a clock that is further off than ε can break it
      without any error. Model checking ignores time, so only seeded runs check these claims.`,
  ],
  advice: 'Wait out the clock’s uncertainty before you reveal a commit, and monitor the bound.',
  challenge: 'Double ε in the fixed variant. How much longer does each commit take?',
  faultModel,
  axis: 'physical',
  labels: { commit: ['commit {tx}', '{tx}'], committed: ['committed at {s}', 's = {s}'] },
});
