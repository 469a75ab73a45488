/** Question: the round that the third reply counts for, when two are enough. */
import { timeFrom, type RunHistory } from '../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { getBody, getMessages } from '../trace-helpers.ts';

export const question: Question = {
  stop: { kind: 'begin', node: 'master' },

  ask: ({ variant }) => ({
    text:
      variant === 'clear'
        ? prose`Two of three replies are enough for round 1. The table is cleared before round 2.
          What will the third reply count for?`
        : prose`Two of three replies are enough for round 1, and the master continues. What will the
          third reply count for?`,
    choices: [
      { text: 'for nothing', because: 'It arrives too late.' },
      { text: 'for round 2', because: 'The table only counts replies.' },
      { text: 'for round 1', because: 'It belongs to that round.' },
    ],
  }),

  tell(run) {
    const { late, counts } = findThirdReply(run);
    const cleared = run.first({ kind: 'call', node: 'master', type: 'clear' });
    const measure = cleared ? timeFrom(cleared, late) : null;
    const from = late?.peer ?? '';
    if (counts) {
      return {
        right: 1,
        decides: late,
        label: `${from} replies to round 1`,
        shows: counts,
        measure,
        happened: 'It counted for round 2.',
        because: prose`The table knows nothing about rounds. It counted ${from}’s late reply and one
          reply to round 2 as two replies to round 2.`,
      };
    }
    return {
      right: 0,
      decides: late,
      label: `${from} replies to round 1`,
      shows: late,
      measure,
      happened: 'It counted for nothing.',
      because: cleared
        ? `${from}’s reply arrived before the table was cleared, and was removed with the others.`
        : prose`Each reply has its round number in its tag, so ${from}’s cannot be mistaken for a
          reply to round 2.`,
    };
  },

  often: (variant) =>
    variant === 'clear'
      ? {
          ask: 'In how many of 100 runs does the third reply count for round 2?',
          counts: [1],
          yes: 'counted for round 2',
          no: 'was removed in time',
          by: { title: 'Arrival of the third reply, relative to clear()', unit: 'ms' },
        }
      : null,
};

/** Returns the surplus reply to round 1, and the later handler call that received it. */
function findThirdReply(run: RunHistory) {
  const calls = run.all({ kind: 'begin', node: 'master' });
  const enough = getMessageIds(calls[0] ?? null);
  const replies = run.all({ kind: 'deliver', node: 'master' }).filter(({ type }) => {
    return type.startsWith('update');
  });
  const late = replies.find((event) => {
    const { payload, message_id: id = '' } = getBody(event);
    return payload === 1 && !enough.includes(id);
  });
  const id = late ? getBody(late).message_id : undefined;
  const counts = calls.find((call) => id !== undefined && getMessageIds(call).includes(id));
  return { late: late ?? null, counts: counts ?? null };
}

function getMessageIds(call: TraceEvent | null): readonly string[] {
  return getMessages(call).map(({ id }) => id);
}
