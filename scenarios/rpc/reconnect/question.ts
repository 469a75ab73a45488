/** Which answer does a client get to its next question, after one that it gave up? */
import { apart, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { numberOf } from '../moments.ts';

export const question: Question = {
  // It is not down for long enough in every run.
  stop: (run) => (momentsOf(run).next ? run.first({ kind: 'crash', node: 'S' }) : null),

  ask: ({ parameters }) => ({
    text: prose`The server will be down for ${String((parameters['away'] ?? 0) / 1000)} s.
      Meanwhile C gives up a question, and asks the next one. Which answer will it get to that?`,
    choices: [
      { text: 'the right one', because: 'C asks, and the server answers.' },
      { text: 'the one to the question before', because: 'That question may still be on its way.' },
      { text: 'none', because: 'The connection that C had is gone.' },
    ],
  }),

  tell(run) {
    const { gaveUp, next, late, end } = momentsOf(run);
    const [before, asked] = [numberOf(gaveUp), numberOf(next)];
    const got = numberOf(end);
    const isWrong = got === before;
    return {
      right: isWrong ? 1 : got === asked ? 0 : 2,
      happened: `To question ${asked}, C got ${got === '' ? 'no answer' : `answer ${got}`}.`,
      because: isWrong
        ? prose`Answer ${before} came ${apart(next, late)} after C had asked question ${asked}. C’s
            socket takes the next answer, whichever it is.`
        : whyRight(run),
      decides: isWrong ? late : next,
      ...(isWrong ? { label: `answer ${before}, to question ${asked}` } : {}),
      shows: end,
      measure: timeFrom(next, late),
    };
  },

  often: (variant) =>
    variant === 'relaxed'
      ? {
          ask: 'In how many of 100 runs does C get an answer to the question before?',
          counts: [1],
          yes: 'got the wrong answer',
          no: 'got the right one',
          by: { title: 'When the late answer came, from the next question', unit: 'ms' },
        }
      : null,
};

const DROPPED: Readonly<Record<string, string>> = {
  correlated: 'but its number was wrong, and C’s socket dropped it',
  'fresh-socket': 'but to a socket that C had closed',
  'fresh-and-lingering': 'but to a socket that C had closed',
};

function whyRight(run: Played): string {
  const { gaveUp, next, late, end } = momentsOf(run);
  if (end?.why !== 'ok') return 'The server was still down when C gave up that question, too.';
  const before = numberOf(gaveUp);
  if (!late) return `No answer ${before} came in between: that question was lost with the server.`;
  return (timeFrom(next, late) ?? 0) < 0
    ? prose`Answer ${before} came, too, but ${apart(next, late)} before C asked its next question.
      So it was dropped.`
    : `Answer ${before} came first, ${DROPPED[run.variant] ?? ''}.`;
}

/** The question that C gave up, the one after it, and the late answer to the first. */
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
