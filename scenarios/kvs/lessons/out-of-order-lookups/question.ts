/** Question: which responses does the watchman get, and in which order? */
import {
  formatGap,
  getField,
  timeFrom,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import sampled from './outcomes.json' with { type: 'json' };

const ORDERS = ['open, closed', 'closed, open', 'closed, closed'];

export const question: Question = {
  // By default the door stays open so long that responses are rarely reordered.
  parameters: { open: 20 },
  stop: { kind: 'begin', node: 'keeper' },

  ask: () => ({
    text: prose`The keeper opens the door and closes it a random moment later, perhaps at once.
      Each change reaches rank1 before the event that announces it, and each event makes the
      watchman read.`,
    choices: [
      {
        text: 'The watchman receives *open*, then *closed*',
        because: 'That is the order of the changes.',
      },
      {
        text: 'The watchman receives *closed*, then *open*',
        because: 'One response takes longer than the other.',
        whyNot: 'The second read is sent only after the first response, so it cannot overtake it.',
      },
      {
        text: 'The watchman receives *closed* twice',
        because: 'The first read comes too late to find it open.',
      },
      {
        text: 'The watchman receives *open* twice',
        because: 'The replica lags behind the leader.',
        whyNot: prose`rank1 has the second change before the second event, so the second read
          finds *closed*.`,
      },
    ],
  }),
  order: [0, 3, 1, 2],
  sampled,

  tell(run) {
    const { answers, fetched, again } = findKeyEvents(run);
    const order = answers.map(getDoorState).join(', ');
    const right = ORDERS.indexOf(order);
    return {
      right,
      happened:
        ['The responses arrived in order.', 'The older response, *open*, arrived last.'][right] ??
        'Both responses said that the door is closed.',
      because: explainOutcome(run, right),
      decides: right === 2 ? (answers[0] ?? null) : fetched,
      ...(right === 1 ? { label: 'rank1 has fetched the value' } : {}),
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
          by: { title: 'Second lookup, relative to the end of rank1’s fetch', unit: 'ms' },
        },
};

function getDoorState(response: TraceEvent): string {
  return getField(response, 'val').includes('open') ? 'open' : 'closed';
}

function explainOutcome(run: RunHistory, right: number): string {
  const { fetched, again } = findKeyEvents(run);
  if (right === 2) return 'rank1 had received both changes before the first lookup.';
  if (run.variant === 'wait')
    return 'The watchman sent the second lookup only after the first response.';
  const gap = formatGap(fetched, again);
  if (right === 0) return `The second lookup came ${gap} after rank1 had fetched the first value.`;
  return prose`*open* was new, so rank1 had to fetch it. *closed* was still cached, and the watchman
    asked for it ${gap} before the fetch finished.
    ${run.variant === 'by-number' ? 'But the responses are numbered, so it is not misled.' : ''}`;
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
