/** Lesson: FIFO, causal and total order. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { draws, looksBeyond, receives, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/causal-broadcast',
  concept: 'FIFO, causal and total order',
  alsoCalled: ['atomic broadcast', 'causal broadcast', 'hold-back queue', 'sequencer', 'multicast'],
  theme: 'time',
  level: 'intermediate',
  question: 'Can you see an answer before its question?',
  setting: prose`Alice posts questions Q1 and Q2, Bob answers Q1 with A1 as soon as he sees it, and
    Carol only reads. Messages can overtake each other.`,
  explanation: prose`FIFO order constrains one sender’s posts. Causal order also constrains a post
    and the posts that its author had seen. Total order gives everybody one sequence. Total order
    does not imply FIFO, and causal order does not imply total order.`,
  reading: {
    title: 'IIIT distributed systems notes, Message ordering',
    url: 'https://www.iiit.xyz/courses/distributed-systems/notes/unit-4/ch-4-1/',
  },
  source: {
    document: 'Accounts of Birman, Schiper and Stephenson (1991)',
    where: 'the causal delivery rule',
  },
  fix: {
    variant: 'sequencer-with-fifo-links',
    text: prose`Causal delivery is enough to put the answer after its question. A sequencer adds
      total order. FIFO links bring it each author’s posts in order, and an answer reaches it only
      after its question.`,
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
  seed: 14,
  labels: { post: ['{text}, number {n}', '{text}'], submit: ['submit {text}', '{text}'] },
  variants: {
    fifo: [
      'tempting',
      'an answer precedes its question',
      'A user holds a post back until its author’s earlier posts are delivered.',
    ],
    'deliver-on-arrival': [
      'buggy',
      'any order occurs',
      'A user delivers each post when it arrives.',
    ],
    causal: [
      'fixed',
      'causes come first',
      'A user holds a post back until all posts that its author had seen are delivered.',
    ],
    'sequencer-without-fifo-links': [
      'tempting',
      'Q2 precedes Q1 everywhere',
      'A sequencer numbers the posts as they arrive, and users deliver them by number.',
    ],
    'sequencer-with-fifo-links': [
      'fixed',
      'one causal order',
      'Here links keep their order, and users deliver posts as a sequencer numbers them.',
    ],
  },
  story: [
    step({ kind: 'send', node: 'Alice' }, 'Alice posts Q1', 'Alice posts her first question, Q1.'),
    step(
      { kind: 'send', node: 'Bob' },
      'Bob answers',
      'Bob has delivered Q1, and posts his answer, A1.',
    ),
    {
      ...step(
        draws('span start'),
        'A post is held back',
        '{node} receives {post.text} too early, and keeps it in the hold-back queue.',
      ),
      earlier: { post: receives('post') },
    },
    step(
      { violated: 'fifo-q1-before-q2' },
      'Q2 before Q1',
      '{node} delivers the second question, Q2, before Q1.',
    ),
    step(
      { violated: 'causal-q1-before-its-answer' },
      'An effect comes first',
      '{node} delivers a post before Q1, which its author had already seen or sent.',
    ),
    looksBeyond(
      step(
        { violated: 'total-one-order-for-all' },
        'The screens differ',
        'The users have delivered the same posts in different orders.',
      ),
    ),
  ],
});
