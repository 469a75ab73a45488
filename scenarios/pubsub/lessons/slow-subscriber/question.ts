/** Question: what happens to new messages when a queue is full? */
import { formatGap, getField, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';

export const question: Question = {
  // There is nothing to ask if the queue never fills up.
  stop: (run) => (isFull(run) ? run.first({ kind: 'begin', node: 'P' }) : null),

  ask: ({ variant, parameters }) => ({
    text: prose`P sends 20 numbers, ${variant === 'burst' ? 'all at once' : 'one every 10 ms'}. B
      takes ${String(parameters['work'] ?? 0)} ms for each, and its queue holds only a few. What
      happens when B’s queue is full?`,
    choices: [
      { text: 'P slows down to B’s pace', because: 'No message should be lost.' },
      { text: 'B loses the newest numbers', because: 'A full queue accepts nothing more.' },
      { text: 'B loses the oldest numbers', because: 'The latest message matters most.' },
      {
        text: 'P keeps its pace, and B gets the rest later',
        because: 'P knows what B has not received yet.',
      },
    ],
  }),
  order: [1, 2, 0, 3],

  tell(run) {
    const dropped = findDrop(run);
    const blocked = findBlockedCall(run);
    const number = getField(findPublishCall(run, dropped), 'value');
    if (dropped) {
      return {
        right: 1,
        happened: `Number *${number}* was dropped, so B never received it.`,
        because: prose`B’s queue was full of older numbers. P’s call still returned ok.`,
        decides: dropped,
        label: `no room for number ${number}`,
        shows: run.last({ kind: 'end', node: 'B', type: 'receive', why: 'ok' }),
      };
    }
    return blocked
      ? {
          right: 0,
          happened: `P waited for ${formatGap(blocked.begin, blocked.end)}.`,
          because:
            'B’s queue was full. B lost nothing, but A, the fast subscriber, had to wait too.',
          decides: blocked.begin,
          label: 'P waits for B',
          shows: blocked.end,
        }
      : {
          right: 3,
          happened: 'P kept the numbers, and B received them all.',
          because: prose`B says how many numbers it can accept, and P sends no more than that. A did
            not have to wait for B.`,
          decides: run.first({ kind: 'deliver', node: 'P', peer: 'B', type: 'more' }),
          label: 'B grants credit',
          shows: null,
        };
  },
};

function isFull(run: RunHistory): boolean {
  return run.variant === 'credit' || findDrop(run) !== null || findBlockedCall(run) !== null;
}

function findDrop(run: RunHistory): TraceEvent | null {
  return run.first({ kind: 'fact', type: 'dropped', data: { to: 'B/news' } });
}

/** Finds the first publish call that blocked. */
function findBlockedCall(run: RunHistory) {
  const ends = run.all({ kind: 'end', node: 'P', type: 'publish' });
  const calls = run.all({ kind: 'begin', node: 'P', type: 'publish' });
  const index = calls.findIndex((begin, nth) => (ends[nth]?.at ?? begin.at) > begin.at);
  const begin = calls[index];
  const end = ends[index];
  return begin && end ? { begin, end } : null;
}

/** Finds the publish call during which `event` happened. */
function findPublishCall(run: RunHistory, event: TraceEvent | null): TraceEvent | null {
  const calls = run.all({ kind: 'begin', node: 'P', type: 'publish' });
  return calls.findLast(({ index }) => index < (event?.index ?? 0)) ?? null;
}
