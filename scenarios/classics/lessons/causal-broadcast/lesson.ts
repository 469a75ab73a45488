/** Lesson: FIFO, causal and total order. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/causal-broadcast',
  alsoCalled: ['atomic broadcast', 'causal broadcast', 'hold-back queue', 'sequencer', 'multicast'],
  theme: 'time',
  level: 'intermediate',
  question: 'Can you see an answer before its question?',
  reading: {
    title: 'IIIT distributed systems notes, Message ordering',
    url: 'https://www.iiit.xyz/courses/distributed-systems/notes/unit-4/ch-4-1/',
  },
  source: {
    document: 'Accounts of Birman, Schiper and Stephenson (1991)',
    where: 'the causal delivery rule',
  },
  faultModel,
  tradeOffs: ['total-one-order-for-all'],
  text: [
    prose`*Arrival* is not *delivery*. A post that arrives too early waits in a hold-back queue,
      drawn as a bar, until the posts that must precede it are delivered.`,
    prose`For causal order, each post counts the posts of every author that its own author had
      delivered. Q2 and A1 are concurrent, so causal order lets two users see them in different
      orders.`,
  ],
  advice: prose`Choose the weakest order that the application needs, because each stronger order
    holds back more.`,
  challenge: prose`In the variant “causal”, find a run in which two screens differ. Which two posts
    are swapped, and why is that allowed?`,
  labels: { post: ['{text}, number {n}', '{text}'], submit: ['submit {text}', '{text}'] },
});
