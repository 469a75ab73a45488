/** Question: after a client abandons a request, which reply does it get to the next one? */
import { formatGap, timeFrom, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { getRequestNumber } from '../events.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  // In some runs the server is not down for long enough, and there is nothing to ask.
  stop: (run) => (findKeyEvents(run).next ? run.first({ kind: 'crash', node: 'S' }) : null),

  ask: ({ parameters }) => ({
    text: prose`S needs about 0.4 s per request. It crashes, during a request or between two, and
      is down for ${String((parameters['away'] ?? 0) / 1000)} s, so C abandons one call and makes
      the next.`,
    choices: [
      { text: 'The next call gets its own reply', because: 'Each request gets its own reply.' },
      {
        text: 'The next call returns the abandoned call’s reply',
        because: 'The old request is still on its way.',
        violates: 'late-reply-taken-for-the-new-one',
      },
      {
        text: 'The next call times out too',
        because: 'C’s old connection is gone.',
        whyNot: 'Two timeouts take 5 s. By then S has restarted and replied.',
      },
      {
        text: 'The next call fails with a “wrong reply” error',
        because: 'A client checks what it receives.',
        whyNot: 'C does not compare a reply with its request, so it cannot notice a mismatch.',
      },
    ],
  }),
  order: [2, 0, 1, 3],
  sampled,

  tell(run) {
    const { gaveUp, next, late, end } = findKeyEvents(run);
    const previous = getRequestNumber(gaveUp);
    const current = getRequestNumber(next);
    const received = getRequestNumber(end);
    const isWrong = received === previous;
    const result = received === '' ? 'no reply' : `the reply to call ${received}`;
    return {
      right: isWrong ? 1 : received === current ? 0 : 2,
      happened: `Call ${current} got ${result}.`,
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
