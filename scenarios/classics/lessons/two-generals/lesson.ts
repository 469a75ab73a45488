/** Lesson: The two generals problem. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/two-generals',
  alsoCalled: ['coordinated attack', 'common knowledge', 'impossibility', 'message loss'],
  theme: 'agreement',
  level: 'beginner',
  question: 'Can acknowledgements make two parties certain?',
  reading: {
    title: 'Wikipedia, Two Generals’ Problem',
    url: 'https://en.m.wikipedia.org/wiki/Two_Generals%27_Problem',
  },
  source: {
    document: 'Accounts of Akkoyunlu, Ekanadham and Huber (1975)',
    where: 'the impossibility argument',
  },
  faultModel,
  text: [
    prose`Each confirmation moves the doubt to the other general. A longer chain fails less often
      here only because it more often breaks early, and then neither general attacks.`,
    prose`Real systems accept the doubt. A client that gets no reply does not know whether its
      request took effect, so it retries, and the server makes the retry harmless.`,
  ],
  advice: 'Treat a missing reply as an unknown outcome, and design for it.',
  challenge: prose`Open the variant in which no messenger is captured, and drop one message so that
    only one general attacks.`,
  labels: { attack: ['{n=1}attack at dawn', '{n=1}attack', '{n=2}acknowledged', 'message {n}'] },
});
