/** Lesson: Lamport clocks. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { marks, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/lamport-clocks',
  concept: 'Lamport clocks',
  alsoCalled: ['happens-before', 'logical clock', 'causality', 'light cone', 'partial order'],
  theme: 'time',
  level: 'beginner',
  question: 'What does a smaller Lamport timestamp tell you?',
  setting: prose`Processes P1, P2 and P3 send messages to each other, and give each send and receive
    a timestamp L. We write a → b if a chain of local steps and messages leads from event a to event
    b.`,
  explanation: prose`Happens-before is a partial order: two events with no chain between them are
    concurrent. Lamport timestamps respect that order, but numbers are totally ordered. A smaller
    timestamp therefore does not show that one event influenced another.`,
  reading: {
    title: 'Mikito Takada, Distributed systems for fun and profit: time and order',
    url: 'https://github.com/mixu/distsysbook/blob/1ba2a25d546e780102e4720f302697b4037e1fe9/input/3_time.md',
  },
  source: {
    document: 'Accounts of Lamport, Time, Clocks, and the Ordering of Events (1978)',
    where: 'rules IR1 and IR2',
  },
  fix: {
    variant: 'max-plus-one',
    text: prose`The clocks stay the same, and the claim changes. Rely only on the clock condition: a
      → b implies L(a) < L(b). To detect concurrency, use vector clocks.`,
  },
  text: [
    prose`Event a *happens before* event b if a chain of local steps and messages leads from a to b.
      The events that happen before b are its past *light cone*: only they can have influenced b.
      Select an event in the diagram to see its cone.`,
    prose`A Lamport clock is a counter. A process increments it at each event, and moves it past the
      timestamp of each message that it receives. Timestamps then grow along every chain. They say
      nothing about true time, or about concurrent events. A process that can restart must keep its
      counter on disk.`,
  ],
  advice: prose`Use Lamport timestamps to put events in an order that respects causality, never to
    infer causality.`,
  challenge: prose`Edit the protocol so that a receive adds 5 instead of 1. Does the clock condition
    still hold?`,
  faultModel,
  seed: 1,
  labels: { m: ['L = {L}', 'L={L}'] },
  variants: {
    'the-converse': [
      'tempting',
      'concurrent events look ordered',
      'A receiver sets its clock to one more than the larger of its own value and the message’s.',
    ],
    'each-counts-alone': [
      'buggy',
      'an effect precedes its cause',
      'Each process counts its own events, and ignores the timestamps of messages.',
    ],
    'max-without-increment': [
      'tempting',
      'a receive ties with its send',
      'A receiver catches up with the timestamp of a message, but does not pass it.',
    ],
    'max-plus-one': [
      'fixed',
      'causes have smaller timestamps',
      'A receiver takes the maximum plus one, and only the clock condition is claimed.',
    ],
  },
  story: [
    step(
      marks('send'),
      'A send gets timestamp {data}',
      '{node} increments its clock to {data}, and puts that timestamp in its message.',
    ),
    step(
      marks('receive'),
      'The first receive',
      `{node} gives its receive timestamp {data}, which should be larger than that of the send,
        because the send happened before it.`,
    ),
    step(
      { violated: 'a-b-implies-l-a-l-b' },
      'No larger than its cause',
      `{node}’s {label} gets timestamp {data}, which is no larger than that of an event that
        happened before it.`,
    ),
    step(
      { violated: 'l-a-l-b-implies-a-b' },
      'Ordered, but concurrent',
      `{node}’s {label} gets timestamp {data}, which orders it against an event that no chain
        connects it to.`,
    ),
  ],
});
