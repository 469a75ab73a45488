/** A mailbox is emptied while letters come. Is one of them lost? */
import { ms } from '../../../sim-core/base/time.ts';
import { beforeOrAfter, saidIn, timeFrom, type Played } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { drop, prose, type HowOften, type Question } from '../../vocabulary.ts';
import { arrival, laterOf } from '../arrivals.ts';

const often: HowOften = {
  ask: 'In how many of 100 runs is a letter lost?',
  counts: [1, 2],
  yes: 'lost a letter',
  no: 'lost no letter',
};

/** There is one of D already. */
const WRITERS = ['B', 'C', 'D'];

/** Why none is lost, where the calls themselves see to it. */
const SAFE: Readonly<Record<string, string>> = {
  'get-update': 'A took the letters and emptied the box in one call: none could come in between.',
  'get-remove': 'A took the letters and the box in one call: none could come in between.',
  'get-remove-answer-lost':
    'They were out of the box with one call, and this time A got the answer.',
  'get-and-remove-if': 'The box is emptied only if it still holds just what A has read.',
};

export const question: Question = {
  stop: { kind: 'begin', node: 'A' },

  ask: () => ({
    text: prose`A is about to read its letters and to empty the mailbox. B and C put in a letter
      each, at any time. How many letters will be lost?`,
    choices: [
      { text: 'none', because: 'Every call is atomic.' },
      { text: 'one', because: 'It may come just when A is reading.' },
      { text: 'more than one', because: 'All that is in the box goes at once.' },
    ],
  }),

  tell(run) {
    const lost = lostLetters(run);
    const emptied = arrival(run, 'A', 'update', 'get_update', 'get_remove', 'remove_if');
    const right = Math.min(lost.length, 2);
    const happened = right === 0 ? 'No letter was lost.' : `Lost: what ${listed(lost)} wrote.`;
    if (run.variant !== 'get-and-update') {
      const broken = right > 0 ? run.first({ kind: 'lose', node: 'A', type: 'reply' }) : null;
      return {
        right,
        happened,
        because: broken
          ? 'A’s call had taken them out of the box, and then its answer was lost.'
          : (SAFE[run.variant] ?? ''),
        decides: broken ?? emptied,
        label: broken ? 'the answer is lost' : 'A empties the box',
        shows: broken ?? emptied,
      };
    }
    const next = nextLetter(run);
    const came = beforeOrAfter(next, emptied);
    return {
      right,
      happened,
      because:
        right === 0
          ? 'No letter came between A’s `get` and its `update`.'
          : prose`A letter had come after A’s \`get\`, and ${came} its \`update\`. Its writer was
            told ok.`,
      decides: next ?? emptied,
      label: next ? `a letter, ${came} A’s update` : 'A empties the box',
      shows: laterOf(emptied, next),
      measure: timeFrom(emptied, next),
    };
  },

  often: (variant) =>
    variant === 'get-and-update'
      ? { ...often, by: { title: 'When the next letter came, from A’s `update`', unit: 'ms' } }
      : often,
  next: {
    ask: 'Which one message, moved, would save the letter?',
    answer: prose`C’s \`compare_and_swap\`, 2 ms later. It is refused, because the box has been
      emptied, and C puts its letter in again.`,
    change: { ...drop('C', 'server', 'compare_and_swap'), do: 'delay', by: ms(2) },
  },
};

/** The first letter that came after A had looked. */
function nextLetter(run: Played): TraceEvent | null {
  const looked = run.first({ kind: 'deliver', node: 'server', peer: 'A', type: 'get' });
  const posted = run.all({ kind: 'fact', type: 'committed' });
  return (
    posted.find((event) => {
      return event.index > (looked?.index ?? Infinity) && saidIn(event, 'value') !== '';
    }) ?? null
  );
}

/** Whose letters A never got, and that are not in the box either. */
function lostLetters(run: Played): readonly string[] {
  const got = run.all({ kind: 'end', node: 'A', why: 'ok' });
  const left = run.last({ kind: 'fact', type: 'committed' });
  const there = [...got, left].map((event) => saidIn(event, 'value')).join(', ');
  return WRITERS.filter((writer) => !there.includes(`from ${writer}`));
}

/** "B", "B and C", "B, C and D" */
function listed(names: readonly string[]): string {
  return names.join(', ').replace(/, (\w+)$/, ' and $1');
}
