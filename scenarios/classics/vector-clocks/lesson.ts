/** Lesson: Vector clocks. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { marks, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/vector-clocks',
  concept: 'Vector clocks',
  alsoCalled: ['version vector', 'causality', 'concurrent events', 'happens-before'],
  theme: 'time',
  level: 'beginner',
  question: 'Can timestamps tell you that two events are concurrent?',
  setting: prose`Processes P1, P2 and P3 exchange messages, and give each send and receive a vector
    V of counters. One vector is less than another if no entry is larger and at least one is
    smaller.`,
  explanation: prose`Entry i of a vector counts the events of process i that happen before or at
    this event. The vector therefore describes the whole past light cone, and V(a) < V(b) exactly
    when a → b. Incomparable vectors mean concurrent events.`,
  reading: {
    title: 'Mikito Takada, Distributed systems for fun and profit: time and order',
    url: 'https://github.com/mixu/distsysbook/blob/1ba2a25d546e780102e4720f302697b4037e1fe9/input/3_time.md',
  },
  source: {
    document: 'Accounts of the vector clocks of Fidge (1988) and Mattern (1989)',
    where: 'update and comparison rules',
  },
  fix: {
    variant: 'entrywise-max',
    text: prose`Each process has its own entry, and a receiver takes the maximum of every entry. It
      then learns all that the sender knew, including what the sender heard from others.`,
  },
  text: [
    prose`A process increments its own entry at each event. A receiver first takes the maximum of
      each entry of its own vector and the message’s. Select an event: its entries count the events
      of each lane in its past light cone.`,
    prose`The vector cannot be shortened for free. If two processes share an entry, some concurrent
      events look ordered. With one entry, a vector clock is a Lamport clock. A process that can
      restart must keep its vector on disk.`,
  ],
  advice: 'Use one entry per process when you must detect concurrent updates.',
  challenge: prose`Edit the protocol so that a receive does not increment the receiver’s entry.
    Which claims fail?`,
  faultModel,
  seed: 2,
  labels: { m: ['[{V.*}]'] },
  variants: {
    'merge-only-the-sender': [
      'buggy',
      'indirect causes are missed',
      'A receiver merges only the sender’s own entry, and ignores the others.',
    ],
    'one-entry': [
      'buggy',
      'concurrent events look ordered',
      'All three processes share one entry, as in a Lamport clock.',
    ],
    'two-entries': [
      'tempting',
      'concurrent events look ordered',
      'To save space, P1 and P3 share one of two entries.',
    ],
    'entrywise-max': [
      'fixed',
      'vectors match causality',
      'A receiver takes the maximum of all three entries.',
    ],
  },
  story: [
    step(
      marks('send'),
      'A send increments an entry',
      '{node} increments its entry, and puts the vector [{data}] in its message.',
    ),
    step(
      marks('receive'),
      'A receive merges',
      `{node} merges the message’s vector into its own and increments its entry, which gives
        [{data}].`,
    ),
    step(
      { violated: 'a-b-implies-v-a-v-b' },
      'A cause is missing',
      `{node}’s vector [{data}] omits an event that the sender knew about, so a cause looks
        concurrent.`,
    ),
    step(
      { violated: 'v-a-v-b-implies-a-b' },
      'Ordered, but concurrent',
      '{node}’s vector [{data}] is comparable with that of a concurrent event.',
    ),
  ],
});
