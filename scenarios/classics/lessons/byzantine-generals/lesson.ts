/** Lesson: Byzantine agreement. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/byzantine-generals',
  alsoCalled: ['Byzantine generals', 'BFT', 'oral messages', '3f + 1', 'traitor'],
  theme: 'agreement',
  level: 'advanced',
  question: 'How many generals does it take to outvote one traitor?',
  reading: {
    title: 'Adrian Tam, Notes on The Byzantine Generals Problem',
    url: 'https://www.adrian.idv.hk/2018-08-13-lsp82-byzantine/',
  },
  source: {
    document: 'Accounts of Lamport, Shostak and Pease, The Byzantine Generals Problem (1982)',
    where: 'algorithm OM(1)',
  },
  faultModel,
  text: [
    prose`Two conditions must hold: all loyal lieutenants agree, and they obey the commander if he
      is loyal. The diagram marks the traitors and their lies, which the generals cannot see.`,
    prose`This algorithm, OM(1), needs *synchronous rounds*: a loyal general’s message arrives
      within a known time, here 50 ms, and a missing message counts as retreat. With such rounds,
      signatures tolerate any number of traitors. Without such rounds, even a protocol with
      signatures needs 3f + 1 generals.`,
    prose`In the variant with three generals, compare seed 6 with seed 10. L1 receives the same
      messages in both runs, but the traitor differs. Breaking ties the other way only moves the
      failure to the other order.`,
  ],
  advice: 'Plan for 3f + 1 nodes if f of them may lie.',
  challenge: prose`Edit the protocol so that a tie means attack. Which order can the traitor now
    defeat?`,
  labels: { order: ['{v}'], relay: ['C said {v}', '{v}'] },
});
