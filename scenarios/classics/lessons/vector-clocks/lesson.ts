/** Lesson: Vector clocks. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/vector-clocks',
  alsoCalled: ['version vector', 'causality', 'concurrent events', 'happens-before'],
  theme: 'time',
  level: 'beginner',
  question: 'Can timestamps tell you that two events are concurrent?',
  reading: {
    title: 'Mikito Takada, Distributed systems for fun and profit: time and order',
    url: 'https://github.com/mixu/distsysbook/blob/1ba2a25d546e780102e4720f302697b4037e1fe9/input/3_time.md',
  },
  source: {
    document: 'Accounts of the vector clocks of Fidge (1988) and Mattern (1989)',
    where: 'update and comparison rules',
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
  labels: { m: ['[{V.*}]'] },
});
