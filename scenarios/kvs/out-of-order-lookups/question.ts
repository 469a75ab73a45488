/** Question: which responses does the watchman get, and in which order? */
import {
  formatGap,
  getField,
  timeFrom,
  type RunHistory,
} from '../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';

const ORDERS = ['open, closed', 'closed, open', 'closed, closed'];

export const question: Question = {
  // By default the door stays open so long that responses are rarely reordered.
  parameters: { open: 20 },
  stop: { kind: 'begin', node: 'keeper' },

  ask: () => ({
    text: prose`The door will be opened and soon closed again. Each time, the watchman is notified
      and looks up the door’s state. Which two responses will he get, and in which order?`,
    choices: [
      { text: '*open*, then *closed*', because: 'That is the order of events.' },
      { text: '*closed*, then *open*', because: 'One response may take longer than the other.' },
      { text: '*closed*, then *closed*', because: 'He may ask too late to find it open.' },
    ],
  }),

  tell(run) {
    const { answers, fetched, again } = findKeyEvents(run);
    const order = answers.map(getDoorState).join(', ');
    const right = ORDERS.indexOf(order);
    return {
      right,
      happened:
        ['The responses arrived in order.', 'The responses arrived out of order.'][right] ??
        'Both responses said that the door is closed.',
      because: explainOutcome(run, right),
      decides: right === 2 ? (answers[0] ?? null) : fetched,
      ...(right === 1 ? { label: 'rank 1 has fetched the object' } : {}),
      shows: answers.at(-1) ?? null,
      measure: timeFrom(fetched, again),
    };
  },

  often: (variant) =>
    variant === 'wait'
      ? null
      : {
          ask: 'In how many of 100 runs are the responses reordered?',
          counts: [1],
          yes: 'were reordered',
          no: 'were in order',
          by: { title: 'Second lookup, relative to the end of rank 1’s fetch', unit: 'ms' },
        },
};

function getDoorState(response: TraceEvent): string {
  return getField(response, 'val').includes('open') ? 'open' : 'closed';
}

function explainOutcome(run: RunHistory, right: number): string {
  const { fetched, again } = findKeyEvents(run);
  if (right === 2) return 'His machine had received both changes before his first lookup.';
  if (run.variant === 'wait') return 'He sent the second lookup only after the first response.';
  const gap = formatGap(fetched, again);
  if (right === 0)
    return `His second lookup came ${gap} after his machine had fetched the first value.`;
  return prose`*open* was new, so his machine had to fetch it. *closed* was still cached, and he
    asked for it ${gap} before the fetch finished.
    ${run.variant === 'by-number' ? 'But the responses are numbered, so he is not misled.' : ''}`;
}

function findKeyEvents(run: RunHistory) {
  const question = { kind: 'deliver', node: 'rank1', type: 'kvs.lookup' } as const;
  return {
    answers: run.all({ kind: 'deliver', node: 'watchman', type: 'kvs.lookup response' }),
    fetched: run.first({
      kind: 'deliver',
      node: 'rank1',
      type: 'kvs.load response',
      after: question,
    }),
    again: run.first({ ...question, nth: 2 }),
  };
}
