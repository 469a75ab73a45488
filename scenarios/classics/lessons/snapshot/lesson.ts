/** Lesson: Consistent global snapshots. */
import { prose } from '../../../shared/vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/snapshot',
  alsoCalled: ['Chandy-Lamport', 'consistent cut', 'marker', 'global state', 'checkpoint'],
  theme: 'time',
  level: 'intermediate',
  question: 'Can you count all the money without stopping the banks?',
  reading: {
    title: 'Cruxible, Chandy–Lamport snapshots',
    url: 'https://www.cruxible.dev/learn/sd42-chandy-lamport',
  },
  source: {
    document: 'Accounts of Chandy and Lamport, Distributed Snapshots (1985)',
    where: 'the marker rules',
  },
  faultModel,
  text: [
    prose`The line through the three recording events is a *cut*. It is *consistent* if every
      message that is received before it was also sent before it. Highlighted arrows cross the
      cut.`,
    prose`The recorded state may never have existed at any one moment. It is a state that could have
      occurred, with concurrent events in another order. That is enough for a stable property, such
      as the total amount or a deadlock.`,
  ],
  advice: 'Record the channels as well as the processes.',
  challenge: prose`Edit the fixed protocol so that a bank sends its markers from a timer, 5 ms after
    it records. What breaks?`,
  labels: { pay: ['${amount}'], marker: ['marker'] },
});
