/** Lesson: Lamport clocks. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/lamport-clocks',
  alsoCalled: ['happens-before', 'logical clock', 'causality', 'light cone', 'partial order'],
  theme: 'time',
  level: 'beginner',
  question: 'What does a smaller Lamport timestamp tell you?',
  reading: {
    title: 'Mikito Takada, Distributed systems for fun and profit: time and order',
    url: 'https://github.com/mixu/distsysbook/blob/1ba2a25d546e780102e4720f302697b4037e1fe9/input/3_time.md',
  },
  source: {
    document: 'Accounts of Lamport, Time, Clocks, and the Ordering of Events (1978)',
    where: 'rules IR1 and IR2',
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
  labels: { m: ['L = {L}', 'L={L}'] },
});
