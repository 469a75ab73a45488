/** Question: after a client abandons a request, which reply does it get to the next one? */
import { formatGap, timeFrom, type RunHistory } from '../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { getRequestNumber } from '../events.ts';

export const question: Question = {
  // In some runs the server is not down for long enough, and there is nothing to ask.
  stop: (run) => (findKeyEvents(run).next ? run.first({ kind: 'crash', node: 'S' }) : null),

  ask: ({ parameters }) => ({
    text: prose`The server will be down for ${String((parameters['away'] ?? 0) / 1000)} s. Meanwhile
      client C abandons a request and sends the next one. Which reply will C get?`,
    choices: [
      { text: 'the right one', because: 'Each request gets its own reply.' },
      {
        text: 'the reply to the previous request',
        because: 'That request may still be in flight.',
      },
      { text: 'none', because: 'C’s old connection is gone.' },
    ],
  }),

  tell(run) {
    const { gaveUp, next, late, end } = findKeyEvents(run);
    const [previous, current] = [getRequestNumber(gaveUp), getRequestNumber(next)];
    const received = getRequestNumber(end);
    const isWrong = received === previous;
    return {
      right: isWrong ? 1 : received === current ? 0 : 2,
      happened:
        `For request ${current}, C got ` + `${received === '' ? 'no reply' : `reply ${received}`}.`,
      because: isWrong
        ? prose`Reply ${previous} arrived ${formatGap(next, late)} after C had made request
          ${current}. C’s socket accepts whichever reply arrives next.`
        : explainOutcome(run),
      decides: isWrong ? late : next,
      ...(isWrong ? { label: `reply ${previous}, for request ${current}` } : {}),
      shows: end,
      measure: timeFrom(next, late),
    };
  },

  often: (variant) =>
    variant === 'relaxed'
      ? {
          ask: 'In how many of 100 runs does C get the reply to the previous request?',
          counts: [1],
          yes: 'got the wrong reply',
          no: 'got the right one',
          by: { title: 'Arrival of the late reply, relative to the next request', unit: 'ms' },
        }
      : null,
};

const DROPPED: Readonly<Record<string, string>> = {
  correlated: 'but it had the wrong number, so C’s socket dropped it',
  'fresh-socket': 'but it was addressed to a socket that C had closed',
  'fresh-and-lingering': 'but it was addressed to a socket that C had closed',
};

function explainOutcome(run: RunHistory): string {
  const { gaveUp, next, late, end } = findKeyEvents(run);
  if (end?.why !== 'ok') return 'The server was still down when C abandoned that request too.';
  const previous = getRequestNumber(gaveUp);
  if (!late) return `Reply ${previous} never arrived, because that request was lost in the crash.`;
  return (timeFrom(next, late) ?? 0) < 0
    ? prose`Reply ${previous} also arrived, but ${formatGap(next, late)} before C made its next
      request. So it was dropped.`
    : `Reply ${previous} arrived first, ${DROPPED[run.variant] ?? ''}.`;
}

/** Finds the request that C abandoned, the request after it, and the late reply to the first. */
function findKeyEvents(run: RunHistory) {
  const failed = run.first({ kind: 'end', node: 'C', data: { error: 'no answer' } });
  const calls = run.all({ kind: 'begin', node: 'C' });
  const abandoned = calls.findLast(({ index }) => index < (failed?.index ?? 0)) ?? null;
  const next = calls.find(({ index }) => index > (failed?.index ?? Infinity)) ?? null;
  const end = run.all({ kind: 'end', node: 'C' }).find(({ index }) => index > (next?.index ?? 0));
  const late = run.all({ kind: 'deliver', node: 'C', type: 'reply' }).find((reply) => {
    return getRequestNumber(reply) === getRequestNumber(abandoned);
  });
  return { gaveUp: abandoned, next, end: end ?? null, late: late ?? null };
}
