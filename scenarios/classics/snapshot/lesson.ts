/** Lesson: Consistent global snapshots. */
import { prose } from '../../vocabulary.ts';
import { defineLesson } from '../define-lesson.ts';
import { draws, step } from '../events.ts';
import declared from './declared.json' with { type: 'json' };
import { faultModel } from './fault-model.ts';

export const lesson = defineLesson(declared, {
  id: 'classics/snapshot',
  concept: 'Consistent global snapshots',
  alsoCalled: ['Chandy-Lamport', 'consistent cut', 'marker', 'global state', 'checkpoint'],
  theme: 'time',
  level: 'intermediate',
  question: 'Can you count all the money without stopping the banks?',
  setting: prose`Banks B1, B2 and B3 have $100 each, and transfer money while B1 starts an audit. A
    bank records its balance when its first marker arrives, and then sends markers to the others.`,
  explanation: prose`The banks record at different moments, so some transfers are in flight across
    the cut. A snapshot must include them as channel state. Markers on reliable FIFO links ensure
    that no transfer is received before the cut and sent after it.`,
  reading: {
    title: 'Cruxible, Chandy–Lamport snapshots',
    url: 'https://www.cruxible.dev/learn/sd42-chandy-lamport',
  },
  source: {
    document: 'Accounts of Chandy and Lamport, Distributed Snapshots (1985)',
    where: 'the marker rules',
  },
  fix: {
    variant: 'markers-and-channel-state',
    text: prose`After it records its balance, a bank also records each transfer that arrives ahead
      of the sender’s marker. Those are exactly the transfers that cross the cut.`,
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
  seed: 1,
  labels: { pay: ['${amount}'], marker: ['marker'] },
  variants: {
    'no-channel-state': [
      'buggy',
      'money is missing',
      'Links are FIFO, and the snapshot has only the balances.',
    ],
    'markers-without-fifo-links': [
      'tempting',
      'the total is wrong',
      'Banks also record incoming transfers, but messages can overtake each other.',
    ],
    'markers-and-channel-state': [
      'fixed',
      'the total is $300',
      'Links are FIFO, and banks also record transfers that arrive ahead of a marker.',
    ],
  },
  story: [
    step(
      draws('cut', { node: 'B1' }),
      'B1 starts the audit',
      'B1 records its balance, and sends a marker on each link.',
    ),
    step(
      draws('cut', { nth: 2 }),
      'A marker arrives',
      '{node} gets its first marker, so it records its balance and sends markers too.',
    ),
    step(
      draws('cut', { nth: 3 }),
      '{node} records too',
      '{node} is the third bank to record its balance.',
    ),
    step(
      { violated: 'the-snapshot-has-all-the-money' },
      'The total is wrong',
      `{node}’s report of {data} completes the snapshot, but the total misses a transfer or counts
        one twice.`,
    ),
  ],
});
