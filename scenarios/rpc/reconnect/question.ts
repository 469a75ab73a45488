/** Question: after a client abandons a request, which reply does it get to the next one? */
import { apart, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { numberOf } from '../moments.ts';

export const question: Question = {
  // In some runs the server is not down for long enough, and there is nothing to ask.
  stop: (run) => (momentsOf(run).next ? run.first({ kind: 'crash', node: 'S' }) : null),

  ask: ({ parameters }) => ({
    text: prose`The server will be down for ${String((parameters['away'] ?? 0) / 1000)} s. Meanwhile
      C abandons a request and sends the next one. Which reply will it get?`,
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
    const { gaveUp, next, late, end } = momentsOf(run);
    const [before, asked] = [numberOf(gaveUp), numberOf(next)];
    const got = numberOf(end);
    const isWrong = got === before;
    return {
      right: isWrong ? 1 : got === asked ? 0 : 2,
      happened: `For request ${asked}, C got ${got === '' ? 'no reply' : `reply ${got}`}.`,
      because: isWrong
        ? prose`Reply ${before} arrived ${apart(next, late)} after C had made request ${asked}. C’s
          socket accepts whichever reply arrives next.`
        : whyRight(run),
      decides: isWrong ? late : next,
      ...(isWrong ? { label: `reply ${before}, for request ${asked}` } : {}),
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

function whyRight(run: Played): string {
  const { gaveUp, next, late, end } = momentsOf(run);
  if (end?.why !== 'ok') return 'The server was still down when C abandoned that request too.';
  const before = numberOf(gaveUp);
  if (!late) return `Reply ${before} never arrived, because that request was lost in the crash.`;
  return (timeFrom(next, late) ?? 0) < 0
    ? prose`Reply ${before} also arrived, but ${apart(next, late)} before C made its next request.
      So it was dropped.`
    : `Reply ${before} arrived first, ${DROPPED[run.variant] ?? ''}.`;
}

/** Finds the request that C abandoned, the request after it, and the late reply to the first. */
function momentsOf(run: Played) {
  const failed = run.first({ kind: 'end', node: 'C', data: { error: 'no answer' } });
  const calls = run.all({ kind: 'begin', node: 'C' });
  const gaveUp = calls.findLast(({ index }) => index < (failed?.index ?? 0)) ?? null;
  const next = calls.find(({ index }) => index > (failed?.index ?? Infinity)) ?? null;
  const end = run.all({ kind: 'end', node: 'C' }).find(({ index }) => index > (next?.index ?? 0));
  const late = run.all({ kind: 'deliver', node: 'C', type: 'reply' }).find((reply) => {
    return numberOf(reply) === numberOf(gaveUp);
  });
  return { gaveUp, next, end: end ?? null, late: late ?? null };
}
