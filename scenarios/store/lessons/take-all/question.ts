/** Question: a mailbox is emptied while letters arrive. Is any letter lost? */
import { formatList } from '../../../../sim-core/base/text/format.ts';
import { ms } from '../../../../sim-core/base/time.ts';
import {
  beforeOrAfter,
  getField,
  timeFrom,
  pickEarlier,
  type RunHistory,
} from '../../../../sim-core/lesson/run-history.ts';
import type { TraceEvent } from '../../../../sim-core/trace/event.ts';
import { drop, prose, type RateQuestion, type Question } from '../../../shared/vocabulary.ts';
import { firstArrival, laterEvent } from '../arrivals.ts';
import sampled from './outcomes.json' with { type: 'json' };

const often: RateQuestion = {
  ask: 'In how many of 100 runs is a letter lost?',
  counts: [1, 2],
  yes: 'lost a letter',
  no: 'lost no letter',
};

/** D's letter is in the box from the start. */
const WRITERS = ['B', 'C', 'D'];

/** Explanations for the variants in which the calls themselves prevent a loss. */
const SAFE: Readonly<Record<string, string>> = {
  'get-update': 'A took the letters and emptied the box in one call, so none came in between.',
  'get-remove': 'A took the letters and removed the box in one call, so none came in between.',
  'get-remove-answer-lost': 'One call took the letters out, and in this run A got the reply.',
  'get-and-remove-if': 'The box is emptied only if it still holds exactly what A read.',
};

export const question: Question = {
  // Before any letter is added, so that both new letters can still be lost.
  stop: (run) =>
    pickEarlier(
      run.first({ kind: 'begin', node: 'A' }),
      run.first({ kind: 'deliver', type: 'compare_and_swap' }),
    ),

  ask: () => ({
    text: prose`The box starts with an old letter from D, and A collects its post at a random time.
      A letter is lost if it never reaches A and is no longer in the box.`,
    choices: [
      { text: 'No letter is lost', because: 'Every call is atomic.' },
      {
        text: 'Exactly one letter is lost',
        because: 'A letter arrives at the wrong moment.',
        violates: 'letter-lost',
      },
      {
        text: 'Two or more letters are lost',
        because: 'Everything in the box is removed at once.',
        violates: 'letter-lost',
      },
    ],
  }),
  sampled,

  tell(run) {
    const lost = lostLetters(run);
    const emptied = firstArrival(run, 'A', 'update', 'get_update', 'get_remove', 'remove_if');
    const right = Math.min(lost.length, 2);
    const happened = right === 0 ? 'No letter was lost.' : describeLoss(lost);
    if (run.variant !== 'get-and-update') {
      const broken = right > 0 ? run.first({ kind: 'lose', node: 'A', type: 'reply' }) : null;
      return {
        right,
        happened,
        because: broken
          ? 'A’s call took the letters out of the box, and then the reply was lost.'
          : (SAFE[run.variant] ?? ''),
        decides: broken ?? emptied,
        label: broken ? 'the reply is lost' : 'A empties the box',
        shows: broken ?? emptied,
      };
    }
    const next = nextLetter(run);
    const arrivalTiming = beforeOrAfter(next, emptied);
    return {
      right,
      happened,
      because:
        right === 0
          ? 'No letter arrived between A’s `get` and its `update`.'
          : prose`A letter arrived after A’s \`get\` and ${arrivalTiming} A’s \`update\`. The
            letter’s sender got ok.`,
      decides: next ?? emptied,
      label: next ? `a letter, ${arrivalTiming} A’s update` : 'A empties the box',
      shows: laterEvent(emptied, next),
      measure: timeFrom(emptied, next),
    };
  },

  often: (variant) =>
    variant === 'get-and-update'
      ? {
          ...often,
          by: { title: 'Arrival of the next letter, relative to A’s `update`', unit: 'ms' },
        }
      : often,
  next: {
    ask: 'Which single message could you delay to save the letter?',
    answer: prose`C’s \`compare_and_swap\`, by 2 ms. It is then rejected because the box has been
      emptied, and C adds its letter again.`,
    change: { ...drop('C', 'server', 'compare_and_swap'), do: 'delay', by: ms(2) },
  },
};

/** Returns the first letter that arrived after A's read. */
function nextLetter(run: RunHistory): TraceEvent | null {
  const read = run.first({ kind: 'deliver', node: 'server', peer: 'A', type: 'get' });
  const posted = run.all({ kind: 'fact', type: 'committed' });
  return (
    posted.find((event) => {
      return event.index > (read?.index ?? Infinity) && getField(event, 'value') !== '';
    }) ?? null
  );
}

/**
 * Returns the senders whose letters are lost: A never received them, and they are not in the box.
 */
function lostLetters(run: RunHistory): readonly string[] {
  const replies = run.all({ kind: 'end', node: 'A', why: 'ok' });
  const lastCommit = run.last({ kind: 'fact', type: 'committed' });
  const survivingLetters = [...replies, lastCommit]
    .map((event) => getField(event, 'value'))
    .join(', ');
  return WRITERS.filter((writer) => !survivingLetters.includes(`from ${writer}`));
}

function describeLoss(senders: readonly string[]): string {
  const list = formatList(senders);
  return senders.length === 1
    ? `The letter from ${list} was lost.`
    : `The letters from ${list} were lost.`;
}
