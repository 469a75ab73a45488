/** Two of three answers are enough for a round: what becomes of the third? */
import { timeFrom, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { prose, type Question } from '../../vocabulary.ts';
import { bodyOf, messagesOf } from '../moments.ts';

export const question: Question = {
  stop: { kind: 'begin', node: 'master' },

  ask: ({ variant }) => ({
    text:
      variant === 'clear'
        ? prose`Two of three answers are enough for round 1. The table is emptied before round 2:
            what will the third answer count for?`
        : prose`Two of three answers are enough for round 1, and the master goes on. What will the
            third answer count for?`,
    choices: [
      { text: 'for nothing', because: 'It comes too late.' },
      { text: 'for round 2', because: 'The table only counts answers.' },
      { text: 'for round 1', because: 'That is what it answers.' },
    ],
  }),

  tell(run) {
    const { late, counts } = thirdIn(run);
    const cleared = run.first({ kind: 'call', node: 'master', type: 'clear' });
    const measure = cleared ? timeFrom(cleared, late) : null;
    const from = late?.peer ?? '';
    if (counts) {
      return {
        right: 1,
        decides: late,
        label: `${from} answers round 1`,
        shows: counts,
        measure,
        happened: 'It counted for round 2.',
        because: prose`The table knows nothing of rounds. It took ${from}’s late answer and one
          answer to round 2 for two answers to round 2.`,
      };
    }
    return {
      right: 0,
      decides: late,
      label: `${from} answers round 1`,
      shows: late,
      measure,
      happened: 'It counted for nothing.',
      because: cleared
        ? `${from}’s answer came before the table was emptied, and was removed with the others.`
        : prose`Each answer has the number of its round in its tag, so ${from}’s cannot be taken for
            an answer to round 2.`,
    };
  },

  often: (variant) =>
    variant === 'clear'
      ? {
          ask: 'In how many of 100 runs does it count for round 2?',
          counts: [1],
          yes: 'counted for round 2',
          no: 'was removed in time',
          by: { title: 'When the third answer came, from the emptying', unit: 'ms' },
        }
      : null,
};

/** The answer to round 1 that was not needed, and the handler that got it later. */
function thirdIn(run: Played) {
  const calls = run.all({ kind: 'begin', node: 'master' });
  const enough = idsIn(calls[0] ?? null);
  const answers = run.all({ kind: 'deliver', node: 'master' }).filter(({ type }) => {
    return type.startsWith('update');
  });
  const late = answers.find((event) => {
    const { payload, message_id: id = '' } = bodyOf(event);
    return payload === 1 && !enough.includes(id);
  });
  const id = late ? bodyOf(late).message_id : undefined;
  const counts = calls.find((call) => id !== undefined && idsIn(call).includes(id));
  return { late: late ?? null, counts: counts ?? null };
}

function idsIn(call: TraceEvent | null): readonly string[] {
  return messagesOf(call).map(({ id }) => id);
}
