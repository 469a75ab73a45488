/** Question: the round that the third reply counts for, when two are enough. */
import { timeFrom, type RunHistory } from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../../shared/vocabulary.ts';
import { getBody, getMessages } from '../trace-helpers.ts';
import sampled from './outcomes.json' with { type: 'json' };

export const question: Question = {
  stop: { kind: 'begin', node: 'master' },

  ask: () => ({
    text: prose`Two replies have just ended round 1. The third worker’s reply will arrive too,
      either before or after round 2 starts.`,
    choices: [
      { text: 'The third reply is never counted', because: 'It arrives too late.' },
      {
        text: 'The third reply counts for a later round',
        because: 'The master only counts replies.',
        violates: 'batch-mixes-rounds',
      },
      {
        text: 'The third reply counts for round 1',
        because: 'It belongs to that round.',
        whyNot: prose`Round 1 ended when the master removed the first two replies, and it is never
          reopened.`,
      },
    ],
  }),
  order: [2, 1, 0],
  sampled,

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
        happened: 'The third reply to round 1 counted for a later round.',
        because: prose`The master only counts replies. It took ${from}’s late reply from the queue
          together with a newer one, and treated both as current.`,
      };
    }
    return {
      right: 0,
      decides: late,
      label: `${from} replies to round 1`,
      shows: late,
      measure,
      happened: 'The third reply to round 1 was never counted.',
      because: cleared
        ? `${from}’s reply arrived before the queue was cleared, and was removed with the others.`
        : prose`Each reply has its round number in its tag, so ${from}’s cannot be mistaken for a
          reply to round 2.`,
    };
  },

  often: (variant) =>
    variant === 'clear'
      ? {
          ask: 'In how many of 100 runs does the third reply count for a later round?',
          counts: [1],
          yes: 'counted for a later round',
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
