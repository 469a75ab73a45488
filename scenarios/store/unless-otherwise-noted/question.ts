/** One call changes many entries. Is that one change? */
import { ms } from '../../../sim-core/base/time.ts';
import { apart } from '../../../sim-core/run/played.ts';
import type { TraceEvent } from '../../../sim-core/trace/event.ts';
import { drop, prose, type Question } from '../../vocabulary.ts';
import { laterOf } from '../arrivals.ts';

const ASKED: Readonly<Record<string, string>> = {
  'remove-all': prose`A removes all entries with one call, \`remove_all\`. Will B ever find one that
    is gone, and then one that is still there?`,
  batch: prose`A paints the fleet blue with one call, a batch. Will B ever find a vehicle that is
    blue, and then one that is still red?`,
  'one-entry': prose`The fleet is one entry, and A paints it blue with one call. Will B ever find a
    fleet that is only half blue?`,
};

export const question: Question = {
  // Where a node is down when A begins, that has not been seen yet.
  stop: (run) => {
    const isFirst = ({ kind, node }: TraceEvent) => {
      return kind === 'crash' || (kind === 'begin' && node === 'A');
    };
    return run.events.find(isFirst) ?? null;
  },

  ask: ({ variant }) => ({
    text: ASKED[variant] ?? '',
    choices: [
      { text: 'no', because: 'One call is one change.' },
      { text: 'yes, for a moment', because: 'It takes time until all is done.' },
      { text: 'yes, and it stays so', because: 'The call may not reach every node.' },
    ],
  }),

  tell(run) {
    const broken = run.verdicts.filter(({ outcome }) => outcome === 'violated');
    const isLeft = broken.some(({ claim }) => claim === 'ok-and-not-done');
    const isHalf = broken.some(({ claim }) => claim === 'half-done');
    const changed = run.last({ kind: 'fact', type: 'committed', data: { key: 'bike' } });
    const old = run.first({ kind: 'end', node: 'B', data: { value: 'red' }, after: BLUE_CAR });
    if (isLeft) {
      return {
        right: 2,
        happened: 'Yes, and it stays so: the `bike` is still there.',
        because: prose`N3 was down when the call came round, and came back with its \`bike\`. A had
          been told ok.`,
        decides: run.first({ kind: 'crash' }),
        label: 'N3 is down',
        shows: run.last({ kind: 'end', node: 'B', data: { value: 'red' } }),
      };
    }
    if (isHalf) {
      return {
        right: 1,
        happened: 'Yes, for a moment: a blue `car` and a red `bike`.',
        because: prose`A batch is one operation after the other. This one came to the \`bike\` only
          ${apart(old, changed)} after B had looked.`,
        decides: run.first({ kind: 'fact', type: 'committed' }),
        label: 'only the car is blue',
        shows: old,
      };
    }
    const done = run.first({ kind: 'end', node: 'A' });
    return {
      right: 0,
      happened: 'No, it did not.',
      because: WHY_NOT[run.variant] ?? '',
      decides: done,
      label: 'all is done',
      shows: laterOf(run.last({ kind: 'end', node: 'B' }), done),
    };
  },

  often: (variant) =>
    variant === 'one-entry'
      ? null
      : {
          ask: 'In how many of 100 runs does B find only a part of it done?',
          counts: [1, 2],
          yes: 'was seen half done',
          no: 'was not seen half done',
        },
  next: {
    ask: 'Which one message, moved, would have removed the `bike`, too?',
    answer: 'A’s `remove_all`, 20 ms later. It reaches N3 when that is running again.',
    change: { ...drop('A', 'N1', 'remove_all'), do: 'delay', by: ms(20) },
  },
};

const BLUE_CAR = { kind: 'end', node: 'B', data: { value: 'blue' } } as const;

const WHY_NOT: Readonly<Record<string, string>> = {
  'remove-all': 'This time N3 was running when the call came round.',
  batch: 'This time B did not look between the first change and the last.',
  'one-entry': 'One entry is on one node, and changes in one step.',
};
